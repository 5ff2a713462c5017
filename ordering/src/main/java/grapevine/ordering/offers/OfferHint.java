package grapevine.ordering.offers;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.Money;
import grapevine.ordering.text.WeeklyHoursParser;
import java.util.Locale;

/**
 * Why an offer does not apply to a basket. A field that the reason does not use is null.
 *
 * @param detail the same as an English sentence
 * @param ordersCounted the stamps on the customer's card
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record OfferHint(
    String offerId,
    String name,
    String code,
    Reward reward,
    Reason reason,
    String detail,
    Long missingPence,
    Long missingPortions,
    FulfilmentType service,
    String firstDay,
    Integer everyNthOrder,
    Integer ordersCounted) {

  /** Clients depend on these codes, so codes are only ever added. */
  public enum Reason {
    OTHER_RESTAURANT,
    ENDED,
    NOT_STARTED,
    USED_UP,
    NOT_FIRST_ORDER,
    OUTSIDE_HOURS,
    OTHER_SERVICE,
    DISH_MISSING,
    BELOW_MINIMUM,
    REWARD_DISH_MISSING,
    ORDERS_MISSING,
    NOTHING_TO_SAVE,
    BETTER_OFFER,
    NO_MAJORITY
  }

  /**
   * @param missing pence or portions, if the reason has an amount
   */
  static OfferHint of(OfferCandidate candidate, Reason reason, long missing) {
    Offer offer = candidate.offer();
    OfferConditions conditions = offer.conditions();
    return new OfferHint(
        offer.id(),
        offer.name(),
        offer.code(),
        offer.reward(),
        reason,
        sentence(candidate, reason, missing),
        reason == Reason.BELOW_MINIMUM ? missing : null,
        reason == Reason.REWARD_DISH_MISSING ? missing : null,
        reason == Reason.OTHER_SERVICE ? conditions.service() : null,
        reason == Reason.NOT_STARTED ? conditions.firstDay() : null,
        conditions.everyNthOrder(),
        candidate.card() == null ? null : candidate.card().stamps());
  }

  private static String sentence(OfferCandidate candidate, Reason reason, long missing) {
    Offer offer = candidate.offer();
    String quoted = "\"" + offer.name() + "\"";
    String subject = offer.code() == null ? "The offer " + quoted : "The code " + offer.code();
    return switch (reason) {
      case OTHER_RESTAURANT -> subject + " is for another restaurant.";
      case ENDED -> subject + " has ended.";
      case NOT_STARTED -> subject + " starts on " + offer.conditions().firstDay() + ".";
      case USED_UP -> subject + " is used up.";
      case NOT_FIRST_ORDER -> subject + " is only for your first order.";
      case OUTSIDE_HOURS ->
          subject
              + " applies only at these times: "
              + WeeklyHoursParser.writtenForCustomers(offer.hours().toTemplate())
              + ".";
      case OTHER_SERVICE ->
          offer.conditions().service() == FulfilmentType.DELIVERY
              ? subject + " is only for delivery."
              : subject + " is only for collection.";
      case DISH_MISSING -> subject + " needs a dish that your basket does not have.";
      case BELOW_MINIMUM -> "Add " + Money.pounds(missing) + " for " + rewardOf(offer) + ".";
      case REWARD_DISH_MISSING -> dishesWanted(offer.reward(), missing, quoted);
      case ORDERS_MISSING ->
          String.format(
              Locale.ROOT,
              "This order counts as %d of %d towards the offer %s.",
              candidate.card().stamps() + 1,
              offer.conditions().everyNthOrder(),
              quoted);
      case NOTHING_TO_SAVE -> subject + " takes nothing off this order.";
      case BETTER_OFFER ->
          subject + " is not used, because another offer saves you as much or more.";
      case NO_MAJORITY ->
          subject + " cannot be applied at the moment. Order without it, or try again later.";
    };
  }

  /** A hint knows the names of headings, but only the ids of dishes. */
  private static String dishesWanted(Reward reward, long missing, String offerName) {
    DishSelection dishes = reward.dishes();
    boolean isFree = reward.type() == Reward.Type.FREE_DISH;
    if (dishes == null || !dishes.itemIds().isEmpty()) {
      return isFree
          ? "Add your free dish to the basket for the offer " + offerName + "."
          : "The offer " + offerName + " needs " + missing + " more of its dishes.";
    }
    String headings = String.join(" or ", dishes.headings());
    return isFree
        ? "Add your free dish from " + headings + " for the offer " + offerName + "."
        : "Add " + missing + " more from " + headings + " for the offer " + offerName + ".";
  }

  private static String rewardOf(Offer offer) {
    Reward reward = offer.reward();
    String byName = "the offer \"" + offer.name() + "\"";
    if (reward.dishes() != null) {
      return byName;
    }
    String cap = reward.maxPence() == null ? "" : ", up to " + Money.pounds(reward.maxPence());
    return switch (reward.type()) {
      case PERCENT -> reward.percent() + "% off" + cap;
      case AMOUNT -> Money.pounds(reward.pence()) + " off" + cap;
      case FREE_DELIVERY -> "free delivery" + cap;
      case FREE_DISH, CHEAPEST_FREE -> byName;
    };
  }
}
