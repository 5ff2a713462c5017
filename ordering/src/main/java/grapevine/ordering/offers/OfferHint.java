package grapevine.ordering.offers;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.region.Translator;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.text.WeeklyHoursParser;
import java.util.Map;

/**
 * Why an offer does not apply to a basket. A field that the reason does not use is null.
 *
 * @param detail the same as a sentence, in the language of the request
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
    NO_MAJORITY,
    NOT_AT_COUNTER
  }

  /**
   * @param missing pence or portions, if the reason has an amount
   */
  static OfferHint of(
      OfferCandidate candidate, Reason reason, long missing, Translator translator) {
    Offer offer = candidate.offer();
    OfferConditions conditions = offer.conditions();
    return new OfferHint(
        offer.id(),
        offer.name(),
        offer.code(),
        offer.reward(),
        reason,
        sentence(candidate, reason, missing, translator),
        reason == Reason.BELOW_MINIMUM ? missing : null,
        reason == Reason.REWARD_DISH_MISSING ? missing : null,
        reason == Reason.OTHER_SERVICE ? conditions.service() : null,
        reason == Reason.NOT_STARTED ? conditions.firstDay() : null,
        conditions.everyNthOrder(),
        candidate.card() == null ? null : candidate.card().stamps());
  }

  private static String sentence(
      OfferCandidate candidate, Reason reason, long missing, Translator translator) {
    Offer offer = candidate.offer();
    OfferConditions conditions = offer.conditions();
    String subject =
        offer.code() == null
            ? translator.text("The offer \"{{name}}\"", Map.of("name", offer.name()))
            : translator.text("The code {{code}}", Map.of("code", offer.code()));
    Map<String, String> named = Map.of("offer", subject);
    return switch (reason) {
      case OTHER_RESTAURANT -> translator.text("{{offer}} is for another restaurant.", named);
      case ENDED -> translator.text("{{offer}} has ended.", named);
      case NOT_STARTED ->
          translator.text(
              "{{offer}} starts on {{day}}.",
              Map.of("offer", subject, "day", conditions.firstDay()));
      case USED_UP -> translator.text("{{offer}} is used up.", named);
      case NOT_FIRST_ORDER -> translator.text("{{offer}} is only for your first order.", named);
      case OUTSIDE_HOURS -> {
        String hours =
            WeeklyHoursParser.writtenForCustomers(offer.hours().toTemplate(), translator);
        yield translator.text(
            "{{offer}} applies only at these times: {{hours}}.",
            Map.of("offer", subject, "hours", hours));
      }
      case OTHER_SERVICE ->
          conditions.service() == FulfilmentType.DELIVERY
              ? translator.text("{{offer}} is only for delivery.", named)
              : translator.text("{{offer}} is only for collection.", named);
      case NOT_AT_COUNTER -> translator.text("{{offer}} does not apply at the counter.", named);
      case DISH_MISSING ->
          translator.text("{{offer}} needs a dish that your basket does not have.", named);
      case BELOW_MINIMUM ->
          translator.text(
              "Add {{amount}} for {{reward}}.",
              Map.of("amount", translator.money(missing), "reward", rewardOf(offer, translator)));
      case REWARD_DISH_MISSING -> dishesWanted(offer, missing, translator);
      case ORDERS_MISSING ->
          translator.text(
              "This order counts as {{stamp}} of {{stamps}} towards the offer \"{{name}}\".",
              Map.of(
                  "stamp", candidate.card().stamps() + 1,
                  "stamps", conditions.everyNthOrder(),
                  "name", offer.name()));
      case NOTHING_TO_SAVE -> translator.text("{{offer}} takes nothing off this order.", named);
      case BETTER_OFFER ->
          translator.text(
              "{{offer}} is not used, because another offer saves you as much or more.", named);
      case NO_MAJORITY ->
          translator.text(
              "{{offer}} cannot be applied at the moment. Order without it, or try again later.",
              named);
    };
  }

  /** A hint knows the names of headings, but only the ids of dishes. */
  private static String dishesWanted(Offer offer, long missing, Translator translator) {
    DishSelection dishes = offer.reward().dishes();
    boolean isFree = offer.reward().type() == Reward.Type.FREE_DISH;
    if (dishes == null || !dishes.itemIds().isEmpty()) {
      Map<String, ?> values = Map.of("name", offer.name(), "missing", missing);
      return isFree
          ? translator.text("Add your free dish to the basket for the offer \"{{name}}\".", values)
          : translator.text("The offer \"{{name}}\" needs {{missing}} more of its dishes.", values);
    }
    String headings = translator.anyOf(dishes.headings());
    Map<String, ?> values = Map.of("name", offer.name(), "missing", missing, "headings", headings);
    return isFree
        ? translator.text(
            "Add your free dish from {{headings}} for the offer \"{{name}}\".", values)
        : translator.text(
            "Add {{missing}} more from {{headings}} for the offer \"{{name}}\".", values);
  }

  private static String rewardOf(Offer offer, Translator translator) {
    Reward reward = offer.reward();
    if (reward.dishes() != null) {
      return byName(offer, translator);
    }
    return switch (reward.type()) {
      case PERCENT ->
          capped(off(translator.percent(reward.percent()), translator), reward, translator);
      case AMOUNT -> capped(off(translator.money(reward.pence()), translator), reward, translator);
      case FREE_DELIVERY -> capped(translator.text("free delivery"), reward, translator);
      case FREE_DISH, CHEAPEST_FREE -> byName(offer, translator);
    };
  }

  private static String byName(Offer offer, Translator translator) {
    return translator.text("the offer \"{{name}}\"", Map.of("name", offer.name()));
  }

  private static String off(String saving, Translator translator) {
    return translator.text("{{saving}} off", Map.of("saving", saving));
  }

  private static String capped(String gift, Reward reward, Translator translator) {
    return reward.maxPence() == null
        ? gift
        : translator.text(
            "{{reward}}, up to {{amount}}",
            Map.of("reward", gift, "amount", translator.money(reward.maxPence())));
  }
}
