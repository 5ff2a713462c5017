package grapevine.frontend.api.orders;

import grapevine.common.Hash128;
import grapevine.common.region.Region;
import grapevine.common.security.GuestIdSigner;
import grapevine.frontend.api.PhoneNumbers;
import grapevine.ordering.orders.DeliverTo;
import grapevine.ordering.text.SearchTerm;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Gives each telephone number one customer id, with or without the country's code. */
@NullMarked
record CallerIds(GuestIdSigner guests) {
  private static final int NATIONAL_DIGITS = 10;

  /** Earlier digits can be spelt in several ways, as in Argentina's mobile numbers. */
  private static final int SEARCHED_DIGITS = 6;

  /**
   * What a lookup seeks: the first number of the text that was typed.
   *
   * @param id the same for every spelling of the number. It is never stored
   * @param searchText digits that every spelling of the number contains. Empty, which matches every
   *     order, if they are too few to be searched as a telephone number
   */
  record Sought(String id, String searchText) {}

  private static String searchTextOf(String digits) {
    String significant = lastDigits(digits, NATIONAL_DIGITS).replaceFirst("^0+", "");
    return significant.length() < SearchTerm.PHONE_DIGITS_MIN
        ? ""
        : lastDigits(significant, SEARCHED_DIGITS);
  }

  private static String lastDigits(String digits, int count) {
    return digits.substring(Math.max(0, digits.length() - count));
  }

  /** The id of the first number. Empty without one. */
  Optional<String> of(@Nullable DeliverTo customer, Region region) {
    return customer == null || customer.phone() == null
        ? Optional.empty()
        : storedIdOf(customer.phone(), region);
  }

  /** The customer id of a telephone order that was entered with this text as its number. */
  Optional<String> storedIdOf(String typed, Region region) {
    return idsOf(PhoneNumbers.digitsOfEach(typed, region)).findFirst();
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

  /** Empty if the text has no digits. */
  Optional<Sought> soughtBy(String typed, Region region) {
    String digits = PhoneNumbers.canonical(typed, region);
    return idOf(digits).map(id -> new Sought(id, searchTextOf(digits)));
  }

  /** Whether any of the customer's numbers has the id that {@link #soughtBy} has given. */
  boolean hasNumber(@Nullable DeliverTo customer, String soughtId, Region region) {
    String phone = customer == null ? null : customer.phone();
    return phone != null
        && (idsOf(PhoneNumbers.canonicalOfEach(phone, region)).anyMatch(soughtId::equals)
            || idsOf(PhoneNumbers.digitsOfEach(phone, region)).anyMatch(soughtId::equals));
  }

  private Stream<String> idsOf(List<String> numbers) {
    return numbers.stream().flatMap(digits -> idOf(digits).stream());
  }

  private Optional<String> idOf(String digits) {
    return Optional.of(lastDigits(digits, NATIONAL_DIGITS))
        .filter(national -> !national.isEmpty())
        .map(guests::callerOf);
  }

  /** Somebody who gives no number is a new customer with each order. */
  String ofStranger(Hash128 callId) {
    return guests.callerOf(callId.hex());
  }
}
