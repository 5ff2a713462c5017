package grapevine.common.region;

import grapevine.common.Json;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;

/**
 * A row of {@code countries.json}: what CLDR does not say about a country.
 *
 * @param plainOrderButton true if the English order button may also show the price, which it must
 *     not in the EU; null if it must not, or if that is not known
 * @param tipStepPence the smallest tip that the checkout suggests; null to derive it from the
 *     basket
 * @param tipPercents the shares of the food that the checkout suggests as tips; null for amounts
 * @param dialect names the file of words that English has there, for {@link Dialect}; null if none
 * @param localClock true if readers get the 12-hour clock where CLDR gives it to their language;
 *     null if all get 24 hours
 * @param printerCodePage the code page of thermal printers; null for the western one
 * @param postcode null if the country has no postcodes
 * @param callingCode for the pages, which have no libphonenumber; null if the row does not say
 * @param phoneExample null if libphonenumber's example serves
 * @param openData true if the providers of open data and the built-in postcodes cover the country
 * @param amountScale raises the limits on amounts, which suit pounds and euros, for a currency in
 *     which prices are larger numbers. It is no exchange rate
 * @param minorUnitNames what people type after an amount in the minor unit; null if nothing
 * @param timeZoneName the place after which people name their time; null for the zone's city
 * @param unsupported what restaurants there may need and Grapevine lacks; null if nothing is known
 * @param allergens those that owners state and customers filter by.
 * @param addedAllergens those of them that were added to a released list. An owner may have stated
 *     a dish's allergens before that, so nothing may claim that a dish is free of them
 * @param addsTax true if tax is usually added to prices there, so that the pages offer it
 * @param taxRates the rates that owners are offered, in percent; null without a source for them
 * @param taxNumber null if any plausible number is accepted
 * @param simplifiedInvoiceMaxPence above this, the law asks for more than a receipt has; null if no
 *     such limit is known
 * @param accounting null if it is not known
 * @param adultAge from which alcohol may be bought; the highest, if it varies within the country
 * @param taxName the kind of tax, as it stands inside an English sentence. {@link
 *     Translator#taxName} translates it
 */
public record Country(
    Boolean plainOrderButton,
    Integer tipStepPence,
    List<Integer> tipPercents,
    String dialect,
    Boolean localClock,
    String printerCodePage,
    PostcodeFormat postcode,
    String callingCode,
    String phoneExample,
    Boolean openData,
    AddressOrder address,
    int amountScale,
    List<String> minorUnitNames,
    String timeZoneName,
    List<Unsupported> unsupported,
    List<String> allergens,
    List<String> addedAllergens,
    Boolean addsTax,
    List<BigDecimal> taxRates,
    TaxNumberFormat taxNumber,
    Long simplifiedInvoiceMaxPence,
    AccountingDefaults accounting,
    Integer adultAge,
    String taxName) {
  /** Of Regulation (EU) 1169/2011, Annex II. They hold for every row that lists no others. */
  private static final List<String> USUAL_ALLERGENS =
      List.of(
          "celery gluten crustaceans eggs fish lupin milk molluscs mustard nuts peanuts sesame soya sulphites"
              .split(" ", -1));

  private static final int USUAL_ADULT_AGE = 18;

  private static final Table TABLE = Json.resource(Country.class, "countries.json", Table.class);

  public Country {
    allergens = allergens == null ? USUAL_ALLERGENS : List.copyOf(allergens);
    addedAllergens = addedAllergens == null ? List.of() : List.copyOf(addedAllergens);
    adultAge = adultAge == null ? USUAL_ADULT_AGE : adultAge;
  }

  /** A need of a country's restaurants that Grapevine does not meet. */
  public enum Unsupported {
    CERTIFIED_TILLS
  }

  /** The order in which people write the parts of an address. */
  public enum AddressOrder {
    STREET_TOWN_POSTCODE,
    STREET_POSTCODE_TOWN,
    POSTCODE_TOWN_STREET
  }

  /** The allergens that a dish is free of if its owner has stated that it has none. */
  public List<String> allergensInNone() {
    return allergens.stream().filter(allergen -> !addedAllergens.contains(allergen)).toList();
  }

  /** Whether a customer may give the name of an area in place of a postcode. */
  public boolean hasNamedAreas() {
    return postcode == null || !postcode.required();
  }

  /** Whether the position of a postcode can be known, and so distances can be measured. */
  public boolean hasPositions() {
    return Boolean.TRUE.equals(openData);
  }

  /** Whether delivery areas are whole districts, and not any beginning of a postcode. */
  public boolean hasDistricts() {
    return postcode != null && postcode.districtLetters() != null;
  }

  /**
   * @param others the row of the countries that have none
   */
  private record Table(Region defaultRegion, Country others, Map<String, Country> countries) {}

  static Country of(String code) {
    return TABLE.countries.getOrDefault(code, TABLE.others);
  }

  static Region defaultRegion() {
    return TABLE.defaultRegion;
  }
}
