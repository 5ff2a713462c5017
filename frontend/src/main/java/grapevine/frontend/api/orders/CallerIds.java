package grapevine.frontend.api.orders;

import grapevine.common.Hash128;
import grapevine.common.region.Region;
import grapevine.common.security.GuestIdSigner;
import grapevine.frontend.api.PhoneNumbers;
import grapevine.ordering.orders.DeliverTo;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Gives each telephone number one customer id, with or without the country's code. */
@NullMarked
record CallerIds(GuestIdSigner guests) {
  private static final int NATIONAL_DIGITS = 10;

  /** Empty without a number. */
  Optional<String> of(@Nullable DeliverTo customer, Region region) {
    return Optional.ofNullable(customer).map(DeliverTo::phone).flatMap(it -> ofNumber(it, region));
  }

  Optional<String> ofNumber(String typed, Region region) {
    String digits = PhoneNumbers.digits(typed, region);
    return Optional.of(digits.substring(Math.max(0, digits.length() - NATIONAL_DIGITS)))
        .filter(national -> !national.isEmpty())
        .map(guests::callerOf);
  }

  /** Somebody who gives no number is a new customer with each order. */
  String ofStranger(Hash128 callId) {
    return guests.callerOf(callId.hex());
  }
}
