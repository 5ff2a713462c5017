package grapevine.ordering.offers;

import grapevine.common.region.Translator;
import grapevine.ordering.BusinessDay;
import grapevine.ordering.offers.OfferHint.Reason;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The pure function that chooses a basket's offers: all that combine, and of the others the one
 * that makes the order cheapest.
 */
public final class OfferChooser {
  private final OfferBasket basket;
  private final List<Verdict> verdicts;

  /**
   * @param stamps by offer id: the number of the card on which this order counts
   */
  public record Choice(
      List<AppliedOffer> applied, List<OfferHint> hints, SortedMap<String, Integer> stamps) {
    public static final Choice NONE =
        new Choice(List.of(), List.of(), Collections.emptySortedMap());

    public boolean applies(Offer offer) {
      return applied.stream().anyMatch(it -> it.id().equals(offer.id()));
    }
  }

  /**
   * @param reason null if the basket can have the offer
   * @param missing pence or portions, if the reason has an amount
   */
  private record Verdict(OfferCandidate candidate, Reason reason, long missing) {
    Offer offer() {
      return candidate.offer();
    }
  }

  private OfferChooser(List<OfferCandidate> candidates, OfferBasket basket) {
    this.basket = basket;
    this.verdicts = candidates.stream().map(candidate -> judge(candidate, basket)).toList();
  }

  /**
   * @param translator writes the hints, and has no effect on the choice
   */
  public static Choice choose(
      List<OfferCandidate> candidates, OfferBasket basket, Translator translator) {
    OfferChooser chooser = new OfferChooser(candidates, basket);
    List<AppliedOffer> applied = chooser.best();
    Set<String> ids = applied.stream().map(AppliedOffer::id).collect(Collectors.toSet());
    return new Choice(applied, chooser.hints(ids, translator), chooser.stamps(ids));
  }

  private static Verdict judge(OfferCandidate candidate, OfferBasket basket) {
    Offer offer = candidate.offer();
    Reward reward = offer.reward();
    // Otherwise the free dish would pay for itself. A tenth coffee is earned by the nine before it.
    OfferBasket paid =
        reward.type() == Reward.Type.FREE_DISH && candidate.card() == null
            ? OfferBasket.cheapestOf(basket.lines(), basket.indexesOf(reward.dishes()))
                .map(basket::withoutPortion)
                .orElse(basket)
            : basket;
    Reason unmet = unmetCondition(candidate, paid);
    if (unmet != null) {
      return new Verdict(candidate, unmet, 0);
    }
    long pence =
        Objects.requireNonNullElse(offer.conditions().minimumPence(), 0L) - paid.subtotalPence();
    if (pence > 0) {
      return new Verdict(candidate, Reason.BELOW_MINIMUM, pence);
    }
    if (candidate.lacksStamps()) {
      return new Verdict(candidate, Reason.ORDERS_MISSING, 0);
    }
    int portions = missingPortions(reward, basket);
    if (portions > 0) {
      return new Verdict(candidate, Reason.REWARD_DISH_MISSING, portions);
    }
    return new Verdict(
        candidate, worthAlone(offer, basket) == 0 ? Reason.NOTHING_TO_SAVE : candidate.barred(), 0);
  }

  /** Null if all conditions are met that have no amount. */
  private static Reason unmetCondition(OfferCandidate candidate, OfferBasket basket) {
    Offer offer = candidate.offer();
    OfferConditions conditions = offer.conditions();
    Offer.Status status = offer.status(BusinessDay.at(basket.forMillis(), basket.zone()), 0);
    if (status != Offer.Status.ACTIVE) {
      return status == Offer.Status.NOT_STARTED ? Reason.NOT_STARTED : Reason.ENDED;
    }
    // A missing majority matters only if nothing else stands in the way.
    if (candidate.barred() != null && candidate.barred() != Reason.NO_MAJORITY) {
      return candidate.barred();
    }
    if (offer.hours() != null && !offer.hours().appliesAt(basket.forMillis(), basket.zone())) {
      return Reason.OUTSIDE_HOURS;
    }
    if (conditions.service() != null && conditions.service() != basket.service()) {
      return Reason.OTHER_SERVICE;
    }
    return conditions.dishes() != null && basket.indexesOf(conditions.dishes()).isEmpty()
        ? Reason.DISH_MISSING
        : null;
  }

  private static int missingPortions(Reward reward, OfferBasket basket) {
    int needed = Objects.requireNonNullElse(reward.count(), reward.dishes() == null ? 0 : 1);
    return needed == 0 ? 0 : needed - basket.paidPortionsOf(reward.dishes());
  }

  private static long worthAlone(Offer offer, OfferBasket basket) {
    return AppliedOffer.totalPence(basket.discounts(List.of(AppliedOffer.atMost(offer, basket))));
  }

  private List<AppliedOffer> best() {
    List<AppliedOffer> combining = usable(true);
    List<AppliedOffer> best = basket.discounts(combining);
    for (AppliedOffer single : usable(false)) {
      List<AppliedOffer> together = new ArrayList<>(combining);
      together.add(0, single);
      List<AppliedOffer> applied = basket.discounts(together);
      if (AppliedOffer.totalPence(applied) > AppliedOffer.totalPence(best)) {
        best = applied;
      }
    }
    return best;
  }

  /** Offers that count no uses come first, so that a tie costs no use and needs no majority. */
  private List<AppliedOffer> usable(boolean combines) {
    return verdicts.stream()
        .filter(verdict -> verdict.reason == null && verdict.offer().combines() == combines)
        .sorted(Comparator.comparing(verdict -> verdict.candidate.limit() != null))
        .map(verdict -> AppliedOffer.atMost(verdict.offer(), basket))
        .toList();
  }

  private List<OfferHint> hints(Set<String> applied, Translator translator) {
    Optional<Offer> single =
        verdicts.stream()
            .map(Verdict::offer)
            .filter(offer -> !offer.combines() && applied.contains(offer.id()))
            .findFirst();
    Map<Boolean, List<Verdict>> byIsAwaited =
        verdicts.stream()
            .filter(verdict -> !applied.contains(verdict.offer().id()))
            .collect(Collectors.partitioningBy(OfferChooser::isAwaited));
    List<Verdict> told = new ArrayList<>(byIsAwaited.get(true));
    for (Reason reason :
        List.of(Reason.NO_MAJORITY, Reason.REWARD_DISH_MISSING, Reason.BELOW_MINIMUM)) {
      byIsAwaited.get(false).stream()
          .filter(verdict -> verdict.reason == reason)
          .sorted(Comparator.comparingLong(Verdict::missing))
          .filter(verdict -> isWorthReaching(verdict, single))
          .findFirst()
          .ifPresent(told::add);
    }
    return told.stream()
        .map(
            verdict ->
                OfferHint.of(
                    verdict.candidate,
                    Objects.requireNonNullElse(verdict.reason, Reason.BETTER_OFFER),
                    verdict.missing,
                    translator))
        .toList();
  }

  /** Whether the customer has entered the offer's code, or is collecting orders for it. */
  private static boolean isAwaited(Verdict verdict) {
    boolean isOver =
        verdict.reason == Reason.ENDED
            || verdict.reason == Reason.NOT_STARTED
            || verdict.reason == Reason.USED_UP;
    return verdict.offer().code() != null || (verdict.candidate.card() != null && !isOver);
  }

  /**
   * Nobody is told to buy more for an offer that would then lose to the offer they have.
   *
   * @param single the applied offer that does not combine
   */
  private boolean isWorthReaching(Verdict verdict, Optional<Offer> single) {
    Offer offer = verdict.offer();
    Optional<Offer> rival = single.filter(any -> !offer.combines());
    if (missingPortions(offer.reward(), basket) > 0) {
      // The price of a missing dish is not known, so the offer cannot be compared.
      return rival.isEmpty()
          && (offer.reward().type() == Reward.Type.FREE_DISH
              || basket.paidPortionsOf(offer.reward().dishes()) > 0);
    }
    OfferBasket reached = basket.plus(verdict.missing);
    return worthAlone(offer, reached) > rival.map(other -> worthAlone(other, reached)).orElse(0L);
  }

  /** An order that could not take the reward of a full card counts on the next card. */
  private SortedMap<String, Integer> stamps(Set<String> applied) {
    SortedMap<String, Integer> stamps = new TreeMap<>();
    for (Verdict verdict : verdicts) {
      OfferCandidate candidate = verdict.candidate;
      if (candidate.card() != null
          && !applied.contains(verdict.offer().id())
          && verdict.reason != Reason.BELOW_MINIMUM
          && unmetCondition(candidate, basket) == null) {
        stamps.put(verdict.offer().id(), candidate.cardToStamp());
      }
    }
    return stamps;
  }
}
