package grapevine.frontend.api.orders;

import grapevine.common.Hash128;
import grapevine.common.region.Region;
import grapevine.common.security.GuestIdSigner;
import grapevine.frontend.api.PhoneNumbers;
import grapevine.ordering.orders.DeliverTo;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Gives each telephone number one customer id, with or without the country's code. */
@NullMarked
record CallerIds(GuestIdSigner guests) {
  private static final int NATIONAL_DIGITS = 10;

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
