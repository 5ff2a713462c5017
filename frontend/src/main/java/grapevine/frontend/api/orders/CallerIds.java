package grapevine.frontend.api.orders;

import grapevine.common.Hash128;
import grapevine.common.region.Region;
import grapevine.common.security.GuestIdSigner;
import grapevine.frontend.api.PhoneNumbers;
import grapevine.ordering.orders.DeliverTo;
import grapevine.ordering.text.SearchTerm;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Gives each telephone number one customer id, with or without the country's code. */
@NullMarked
record CallerIds(GuestIdSigner guests) {
  private static final int NATIONAL_DIGITS = 10;

  /** Earlier digits can be spelt in several ways, as in Argentina's mobile numbers. */
  private static final int SEARCHED_DIGITS = 6;

  /**
   * Digits that every spelling of the first number contains. Empty, which matches every order, if
   * they are too few to be searched as a telephone number.
   */
  static String searchTextOf(String typed, Region region) {
    String digits = PhoneNumbers.digitsOfEach(typed, region).get(0);
    String last = digits.substring(Math.max(0, digits.length() - NATIONAL_DIGITS));
    String significant = last.replaceFirst("^0+", "");
    return significant.length() < SearchTerm.PHONE_DIGITS_MIN
        ? ""
        : significant.substring(Math.max(0, significant.length() - SEARCHED_DIGITS));
  }

  /** The id of the first number. Empty without one. */
  Optional<String> of(@Nullable DeliverTo customer, Region region) {
    return allOf(customer, region).stream().findFirst();
  }

  /**
   * The id of the first number, however it is spelt, for whatever is counted by number. For the
   * usual spellings it equals {@link #of}, whose ids are stored and so cannot change.
   */
  Optional<String> ofAnySpelling(@Nullable DeliverTo customer, Region region) {
    return customer == null || customer.phone() == null
        ? Optional.empty()
        : idOf(PhoneNumbers.canonical(customer.phone(), region));
  }

  /** One for each of the customer's numbers. */
  List<String> allOf(@Nullable DeliverTo customer, Region region) {
    return customer == null || customer.phone() == null
        ? List.of()
        : ofNumbers(customer.phone(), region);
  }

  List<String> ofNumbers(String typed, Region region) {
    return PhoneNumbers.digitsOfEach(typed, region).stream()
        .flatMap(digits -> idOf(digits).stream())
        .toList();
  }

  private Optional<String> idOf(String digits) {
    return Optional.of(digits.substring(Math.max(0, digits.length() - NATIONAL_DIGITS)))
        .filter(national -> !national.isEmpty())
        .map(guests::callerOf);
  }

  /** Somebody who gives no number is a new customer with each order. */
  String ofStranger(Hash128 callId) {
    return guests.callerOf(callId.hex());
  }
}
