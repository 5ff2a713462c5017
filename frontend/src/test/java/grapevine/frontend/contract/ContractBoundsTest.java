package grapevine.frontend.contract;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.ordering.Bounds;
import grapevine.ordering.Query;
import grapevine.ordering.TaxRate;
import grapevine.ordering.text.EmailParser;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The upper limits that the contract publishes equal the constants that the code enforces. */
class ContractBoundsTest {
  private final Part components = Contract.shipped().root().child("components");

  @Test
  void texts_have_the_same_maximum_length() {
    assertLimit(Bounds.ID_CHARS, "Id");
    assertLimit(EmailParser.CHARS_MAX, "LoginRequest.name", "ResetRequest.name");
    assertLimit(
        Bounds.NAME_CHARS,
        "ShortText",
        "ProfileEdit.name",
        "ProfileEdit.phone",
        "AddressRequest.line2",
        "AddressRequest.phone",
        "DeliverTo.line1",
        "DeliverTo.phone",
        "VatRequest.name",
        "ErasureRequest.account",
        "?Cuisine",
        "?Search",
        "?With",
        "?NamePattern");
    assertLimit(
        Bounds.NOTE_CHARS,
        "Note",
        "ProfileEdit.address",
        "AddressRequest.doorNote",
        "VatRequest.address",
        "TickOffRequest.caseId",
        "CompareRequest.account",
        "ErasureRequest.password",
        "LoginRequest.password",
        "PasswordChange.oldPassword",
        "MailConfirmation.password");
    assertLimit(
        Bounds.TEXT_CHARS,
        "Text",
        "ProfileEdit.description",
        "NewDish.description",
        "DishEdit.description",
        "HoursRequest.hours",
        "PushSubscriptionRequest.districts",
        "ReviewAnswerRequest.text");
    assertLimit(Bounds.LINE_NOTE_CHARS, "BasketLine.note");
    assertLimit(Bounds.CURSOR_CHARS, "?Cursor", "NextCursor");
  }

  @Test
  void numbers_and_lists_have_the_same_maximum() {
    assertLimit(Query.MAX_LIMIT, "?Limit");
    assertLimit(Bounds.STARS, "ReviewRequest.stars");
    assertLimit(Bounds.MESSAGES, "MessageIds.ids");
    assertLimit(Bounds.LINES, "QuoteRequest.lines", "OrderRequest.lines", "Shortening.lines");
    assertLimit(Bounds.CHOICES, "BasketLine.choices");
    assertLimit(Bounds.QUANTITY, "QuotedLine.quantity", "Shortening.lines.quantity");
    assertLimit(Bounds.PORTIONS, "StockRequest.portions");
    assertLimit(Bounds.VOUCHER_USES, "Voucher.limit", "Voucher.limitPerCustomer");
    assertLimit(Bounds.VOUCHER_USES, "OfferConditions.limit", "OfferConditions.limitPerCustomer");
    assertLimit(Bounds.NTH_ORDER, "OfferConditions.everyNthOrder");
    assertLimit(Bounds.OFFER_DISHES, "DishSelection.itemIds", "DishSelection.headings");
    assertLimit(Bounds.QUARTER_ORDERS, "SlotLimitRequest.perQuarter");
    assertLimit(Bounds.OWNED_RESTAURANTS, "Caller.restaurants");
    assertLimit(Bounds.STAFF, "Staff.items");
    assertLimit(Bounds.JOBS, "Jobs");
    assertLimit(Bounds.SCALED_PENCE, "SmallPence", "RefundRequest.pence", "Voucher.discountPence");
    assertLimit(Bounds.DISH_OPTIONS, "DishOptions");
    assertLimit(Bounds.OPTION_CHOICES, "DishOptions.choices");
    assertLimit(Bounds.DISH_PENCE * Bounds.AMOUNT_SCALE_MAX, "DishPence", "DishPenceOrNull");
    assertLimit(
        Bounds.DISH_WORDS,
        "NewDish.diet",
        "NewDish.allergens",
        "DishEdit.diet",
        "DishEdit.allergens");
    assertLimit(Bounds.SPANS_A_DAY, "Spans");
    assertLimit(Bounds.LAST_ORDERS_MINUTES, "HoursRequest.lastOrdersMinutes");
    assertLimit(Bounds.FEE_BANDS, "TermsRequest.bands", "TermsRequest.zones");
    assertLimit(Bounds.DISTRICT_FEES, "TermsRequest.districts");
    assertLimit(Bounds.SPECIAL_DATES, "HoursRequest.dates");
    assertLimit(Bounds.PREPARATION_MINUTES, "ProfileEdit.preparationMinutes");
    assertLimit(Bounds.DELIVERY_METRES, "ProfileEdit.radiusMetres", "FeeZone.fromMetres");
    assertLimit(Bounds.OUTCODES, "ProfileEdit.outcodes", "ProfileEdit.fallbackOutcodes");
    assertLimit(Bounds.FAVOURITES, "Favourites.items");
    assertLimit(Bounds.CUISINES, "ProfileEdit.cuisines");
    assertLimit(Bounds.ADDRESSES, "PostcodePlace.addresses");
    assertLimit(
        (1 + TaxRate.TAXES_MAX) * (Bounds.MENU_DISHES + Bounds.DISHES_ADDED + 1),
        "VatRequest.rates");
  }

  /** A place is a schema, a field such as {@code Schema.field}, or {@code ?Parameter}. */
  private void assertLimit(long limit, String... places) {
    for (String place : places) {
      Part schema = schemaAt(place);
      assertThat(Stream.of("maxLength", "maxItems", "maxProperties", "maximum").filter(schema::has))
          .as(place)
          .map(schema::text)
          .containsExactly(Long.toString(limit));
    }
  }

  private Part schemaAt(String place) {
    if (place.startsWith("?")) {
      return components.child("parameters").child(place.substring(1)).child("schema");
    }
    String[] names = place.split("\\.", -1);
    Part schema = components.child("schemas").child(names[0]);
    for (int i = 1; i < names.length; i++) {
      Part object = schema.has("items") ? schema.child("items") : schema;
      schema = object.child("properties").child(names[i]);
    }
    return schema;
  }
}
