package grapevine.client.dialogue;

import grapevine.ordering.payments.PaymentMethod;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Parses the names that users type for payment methods: cash, card and online. */
public final class PaymentMethodParser {
  public static final String ALL = "cash, card (at the door) or online";

  private PaymentMethodParser() {}

  /** Also takes the API's names. Empty for any other text. */
  public static Optional<PaymentMethod> parse(String typed) {
    return switch (typed.strip().toLowerCase(Locale.ROOT).replaceAll("[-_ ]+", " ")) {
      case "cash" -> Optional.of(PaymentMethod.CASH);
      case "card", "card at door", "card at the door" -> Optional.of(PaymentMethod.CARD_AT_DOOR);
      case "online", "card online" -> Optional.of(PaymentMethod.ONLINE);
      default -> Optional.empty();
    };
  }

  /** The words for those of the API's names that this release knows. */
  static List<String> of(List<String> methods) {
    return methods.stream()
        .flatMap(method -> parse(method).stream())
        .map(PaymentMethodParser::of)
        .toList();
  }

  static String of(PaymentMethod method) {
    return switch (method) {
      case CASH -> "cash";
      case CARD_AT_DOOR -> "card";
      case ONLINE -> "online";
    };
  }
}
