package grapevine.frontend.api;

import com.google.i18n.phonenumbers.NumberParseException;
import com.google.i18n.phonenumbers.PhoneNumberMatch;
import com.google.i18n.phonenumbers.PhoneNumberUtil;
import com.google.i18n.phonenumbers.PhoneNumberUtil.Leniency;
import com.google.i18n.phonenumbers.PhoneNumberUtil.PhoneNumberFormat;
import com.google.i18n.phonenumbers.PhoneNumberUtil.PhoneNumberType;
import com.google.i18n.phonenumbers.PhoneNumberUtil.ValidationResult;
import com.google.i18n.phonenumbers.Phonenumber.PhoneNumber;
import com.google.i18n.phonenumbers.Phonenumber.PhoneNumber.CountryCodeSource;
import grapevine.common.region.Region;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Compares telephone numbers as the region's country dials them. Numbers are stored as they were
 * typed.
 */
public final class PhoneNumbers {
  private static final Pattern ONE_NUMBER =
      Pattern.compile("[\\p{Nd}\\p{Pd}\\p{Cf}\\p{Zs}()+./\uff08\uff09\uff0b\u30fc]{6,40}");

  /** After at most a country's code and one other digit, such as the leading zero. */
  private static final Pattern ONE_DIGIT_REPEATED =
      Pattern.compile("(?:(?:\\+|00).{1,3})?.?(.)\\1{6,}");

  private static final int MATCH_TRIES_MAX = 20;

  /** In Germany and Austria, any four digits have the length of a number. */
  private static final int UNASSIGNED_DIGITS_MIN = 7;

  private PhoneNumbers() {}

  /**
   * A number with the country's own code as it is dialled at home: 0612345678 for +31 6 1234 5678.
   * Any other text stays as it is.
   */
  public static String national(String typed, Region region) {
    if (!ONE_NUMBER.matcher(typed).matches()) {
      return typed;
    }
    PhoneNumberUtil numbers = PhoneNumberUtil.getInstance();
    try {
      PhoneNumber number =
          numbers.parseAndKeepRawInput(typed.replaceAll("\\p{Cf}", ""), region.country());
      if (number.getCountryCodeSource() == CountryCodeSource.FROM_DEFAULT_COUNTRY
          || number.getCountryCode() != numbers.getCountryCodeForRegion(region.country())) {
        return typed;
      }
      // People leave out other prefixes, such as the 1 in North America.
      String prefix = Objects.toString(numbers.getNddPrefixForRegion(region.country(), true), "");
      return (prefix.startsWith("0") ? prefix : "") + numbers.getNationalSignificantNumber(number);
    } catch (NumberParseException e) {
      return typed;
    }
  }

  /** The digits of {@link #national}, as 0 to 9. */
  public static String digits(String typed, Region region) {
    return PhoneNumberUtil.normalizeDigitsOnly(national(typed, region));
  }

  /**
   * The {@link #digits} of each number in a text such as "02 555 01 23 / 0471 22 33 44", without
   * extensions. Any other text counts as one number, and so does one with an unassigned number.
   * Stored ids are made of these digits, so they cannot change; see {@link #canonicalOfEach}.
   */
  public static List<String> digitsOfEach(String typed, Region region) {
    PhoneNumberUtil numbers = PhoneNumberUtil.getInstance();
    List<String> found = new ArrayList<>();
    boolean hasExtension = false;
    for (PhoneNumberMatch match :
        numbers.findNumbers(typed, region.country(), Leniency.VALID, MATCH_TRIES_MAX)) {
      found.add(digitsOf(match.number(), region));
      hasExtension |= match.number().hasExtension();
    }
    return found.size() > 1 || hasExtension ? found : List.of(digits(typed, region));
  }

  /** The first of {@link #canonicalOfEach}. */
  public static String canonical(String typed, Region region) {
    return canonicalOfEach(typed, region).get(0);
  }

  /**
   * The {@link #digits} of each number in a text. They are the same however the number is spelt:
   * with or without the country's code or the leading zero, and with an extension or words around
   * it. A text without a complete number counts as one number.
   */
  public static List<String> canonicalOfEach(String typed, Region region) {
    PhoneNumberUtil numbers = PhoneNumberUtil.getInstance();
    List<PhoneNumber> found = new ArrayList<>();
    wholeNumber(typed, region).ifPresent(found::add);
    if (found.isEmpty()) {
      numbers
          .findNumbers(typed, region.country(), Leniency.POSSIBLE, MATCH_TRIES_MAX)
          .forEach(match -> found.add(match.number()));
    }
    found.removeIf(number -> !isComplete(number));
    return found.isEmpty()
        ? List.of(digits(typed, region))
        : found.stream().map(number -> digitsOf(number, region)).toList();
  }

  /**
   * Many customers share an area code or the number of a room, and those can look like a number.
   */
  private static boolean isComplete(PhoneNumber number) {
    PhoneNumberUtil numbers = PhoneNumberUtil.getInstance();
    return numbers.isPossibleNumberWithReason(number) == ValidationResult.IS_POSSIBLE
        && (numbers.getNationalSignificantNumber(number).length() >= UNASSIGNED_DIGITS_MIN
            || numbers.isValidNumber(number));
  }

  private static String digitsOf(PhoneNumber number, Region region) {
    return digits(PhoneNumberUtil.getInstance().format(number, PhoneNumberFormat.E164), region);
  }

  /**
   * Whether somebody has typed one digit again and again to get past the field. Other unassigned
   * numbers pass, because libphonenumber learns of new ranges only with a new release.
   */
  public static boolean isFiller(String typed, Region region) {
    return ONE_DIGIT_REPEATED.matcher(typed.replaceAll("[^+\\p{Nd}]", "")).matches()
        && wholeNumber(typed, region)
            .filter(PhoneNumberUtil.getInstance()::isValidNumber)
            .isEmpty();
  }

  /** Much faster than a search, and enough for almost every order. */
  private static Optional<PhoneNumber> wholeNumber(String typed, Region region) {
    PhoneNumberUtil numbers = PhoneNumberUtil.getInstance();
    try {
      return ONE_NUMBER.matcher(typed).matches()
          ? Optional.of(numbers.parse(typed.replaceAll("\\p{Cf}", ""), region.country()))
              .filter(numbers::isPossibleNumber)
          : Optional.empty();
    } catch (NumberParseException e) {
      return Optional.empty();
    }
  }

  /** The same digits in the country's groups. They stay as they are if they are no number there. */
  public static String grouped(String digits, Region region) {
    PhoneNumberUtil numbers = PhoneNumberUtil.getInstance();
    try {
      return numbers.formatInOriginalFormat(
          numbers.parseAndKeepRawInput(digits, region.country()), region.country());
    } catch (NumberParseException e) {
      return digits;
    }
  }

  /** A mobile number for messages. */
  public static String example(Region region) {
    if (region.conventions().phoneExample() != null) {
      return region.conventions().phoneExample();
    }
    PhoneNumberUtil numbers = PhoneNumberUtil.getInstance();
    PhoneNumber own = numbers.getExampleNumberForType(region.country(), PhoneNumberType.MOBILE);
    return own == null
        ? numbers.format(
            numbers.getExampleNumberForType(PhoneNumberType.MOBILE),
            PhoneNumberFormat.INTERNATIONAL)
        : numbers.format(own, PhoneNumberFormat.NATIONAL);
  }
}
