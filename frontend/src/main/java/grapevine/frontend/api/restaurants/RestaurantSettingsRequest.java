package grapevine.frontend.api.restaurants;

import static grapevine.frontend.api.restaurants.RestaurantEditErrors.unless;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import grapevine.common.region.Phrase;
import grapevine.common.region.Region;
import grapevine.frontend.api.places.PostcodeField;
import grapevine.frontend.http.ProblemCode;
import grapevine.ordering.Bounds;
import grapevine.ordering.OpeningHours;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.places.Postcode;
import grapevine.ordering.restaurants.DeliveryTerms.Band;
import grapevine.ordering.restaurants.DeliveryTerms.DistrictFee;
import grapevine.ordering.restaurants.DeliveryTerms.Zone;
import grapevine.ordering.text.HoursParser;
import grapevine.ordering.text.WeeklyHoursParser;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/** The bodies of requests that change a restaurant's settings, and their validation. */
public final class RestaurantSettingsRequest {
  private static final String HOURS = "/hours";
  private static final String DATES = "/dates";

  /** Until the first opening of the next day. */
  private static final String TOMORROW = "TOMORROW";

  private RestaurantSettingsRequest() {}

  /**
   * @param until when a dish that has run out is back: a time, {@link #TOMORROW}, or null if it is
   *     switched by hand
   */
  record Availability(@JsonProperty(required = true) boolean inStock, String until) {
    Long untilMillis(OpeningHours hours, long nowMillis, ZoneId zone) {
      return inStock ? null : RestaurantSettingsRequest.untilMillis(until, hours, nowMillis, zone);
    }
  }

  /**
   * Hours like {@code {"mon-thu": [["17:00", "00:30"]]}}. A day's spans can also be one text, as
   * people type it: {@code {"Monday": "12-2:30pm, 5pm-10pm"}}. So can the whole week; see {@link
   * WeeklyHoursParser}. Days that are left out are closed.
   *
   * @param dates like {@code {"2026-12-25": []}}; left out if they stay as they are
   * @param lastOrdersMinutes how long before closing; 0 for none, left out if it stays as it is
   */
  public record Hours(Object hours, Map<String, Object> dates, Integer lastOrdersMinutes) {
    public OpeningHours onto(OpeningHours now) {
      Map<String, List<List<String>>> special =
          dates == null ? now.datesToTemplate() : template(DATES, dates);
      special.keySet().forEach(Hours::requireDate);
      unless(
          special.size() <= Bounds.SPECIAL_DATES,
          DATES,
          "There can be at most {{max}} dates with special hours. Remove the dates that have passed.",
          Map.of("max", Bounds.SPECIAL_DATES));
      int last = lastOrdersMinutes == null ? lastOrders(now) : lastOrdersMinutes;
      unless(
          last >= 0 && last <= Bounds.LAST_ORDERS_MINUTES,
          "/lastOrdersMinutes",
          "This value must be from 0 to {{max}} minutes.",
          Map.of("max", Bounds.LAST_ORDERS_MINUTES));
      return read(
          DATES,
          () -> parsed(HOURS, WeeklyHoursParser::read).with(special, last == 0 ? null : last));
    }

    private static int lastOrders(OpeningHours now) {
      return now.lastOrdersMinutes() == null ? 0 : now.lastOrdersMinutes();
    }

    private static void requireDate(String date) {
      try {
        Rfc3339.toDate(date);
      } catch (DateTimeException e) {
        throw ProblemCode.EDIT_INVALID.refusedAt(DATES, "Write dates like 2026-12-25.");
      }
    }

    private static Map<String, List<List<String>>> template(String pointer, Map<?, ?> sent) {
      Map<String, List<List<String>>> template = new LinkedHashMap<>();
      sent.forEach(
          (days, spans) -> template.put(days.toString(), spansOf(pointer, days.toString(), spans)));
      return template;
    }

    /** The hours of a dish, a heading or an offer; see {@link WeeklyHoursParser#readLimit}. */
    static OpeningHours limit(String pointer, Object hours) {
      return new Hours(hours, null, null).parsed(pointer, WeeklyHoursParser::readLimit);
    }

    private OpeningHours parsed(
        String pointer, Function<String, Map<String, List<List<String>>>> lineParser) {
      OpeningHours parsed = read(pointer, () -> OpeningHours.ofTemplate(week(pointer, lineParser)));
      for (List<OpeningHours.Span> day : parsed.week()) {
        unless(
            day.size() <= Bounds.SPANS_A_DAY,
            pointer,
            "A day can have at most {{max}} opening periods.",
            Map.of("max", Bounds.SPANS_A_DAY));
      }
      Optional<String> overlap = parsed.overlappingDay();
      unless(
          overlap.isEmpty(),
          pointer,
          Phrase.of(
                  "Two opening periods overlap on {{day}}.",
                  Map.of("day", Phrase.of(overlap.orElse(""))))
              ::in);
      return parsed;
    }

    private Map<String, List<List<String>>> week(
        String pointer, Function<String, Map<String, List<List<String>>>> lineParser) {
      if (hours instanceof String line) {
        return lineParser.apply(Bounds.optional("The line", line, Bounds.TEXT_CHARS));
      }
      unless(
          hours instanceof Map<?, ?> days && !days.isEmpty(),
          pointer,
          "List the days when the restaurant opens.");
      return template(pointer, (Map<?, ?>) hours);
    }

    private static List<List<String>> spansOf(String parent, String days, Object sent) {
      String pointer = parent + "/" + days.replace("~", "~0").replace("/", "~1");
      if (sent instanceof String typed) {
        return read(pointer, () -> HoursParser.spans(typed));
      }
      unless(
          sent instanceof List<?> list && list.size() <= Bounds.SPANS_A_DAY,
          pointer,
          "A day's hours must be a list of at most "
              + Bounds.SPANS_A_DAY
              + " opening periods, or a string.");
      List<List<String>> spans = new ArrayList<>();
      for (Object span : (List<?>) sent) {
        String pointerOfSpan = pointer + "/" + spans.size();
        unless(
            span instanceof List<?> times
                && times.size() == 2
                && times.stream().allMatch(String.class::isInstance),
            pointerOfSpan,
            "An opening period must be a start time and an end time, such as [\"17:00\", \"00:30\"].");
        List<?> times = (List<?>) span;
        spans.add(
            read(
                pointerOfSpan,
                () -> HoursParser.span((String) times.get(0), (String) times.get(1))));
      }
      return spans;
    }

    /** The reader's messages are written for people. */
    private static <T> T read(String pointer, Supplier<T> reader) {
      try {
        return reader.get();
      } catch (IllegalArgumentException e) {
        throw ProblemCode.EDIT_INVALID.refusedAt(pointer, Phrase.of(e)::in);
      }
    }
  }

  /** The body of a request to pause ordering. The field is required; null ends the pause. */
  record Pause(@JsonProperty(required = true) String until) {
    Long untilMillis(OpeningHours hours, long nowMillis, ZoneId zone) {
      return RestaurantSettingsRequest.untilMillis(until, hours, nowMillis, zone);
    }
  }

  private static Long untilMillis(String until, OpeningHours hours, long nowMillis, ZoneId zone) {
    if (until == null) {
      return null;
    }
    if (until.equals(TOMORROW)) {
      Optional<Long> opening = hours.openingTomorrow(nowMillis, zone);
      unless(
          opening.isPresent(),
          "/until",
          "The restaurant has no upcoming opening time. Set the opening hours first.");
      return opening.get();
    }
    long millis;
    try {
      millis = Rfc3339.toMillis(until);
    } catch (DateTimeException e) {
      throw ProblemCode.EDIT_INVALID.refusedAt(
          "/until", "This value must be a time such as 2026-11-21T14:33:50Z, TOMORROW, or null.");
    }
    unless(
        millis > nowMillis && millis <= nowMillis + TimeUnit.DAYS.toMillis(Bounds.PAUSE_DAYS),
        "/until",
        "This time must be within the next {{max}} days.",
        Map.of("max", Bounds.PAUSE_DAYS));
    return millis;
  }

  /** A {@link DistrictFee} whose districts are as people type them. */
  record TypedDistrictFee(List<String> outcodes, Long feePence, Long minimumOrderPence) {
    DistrictFee read(String pointer, Region region) {
      List<String> read =
          ProfileRequest.districts(pointer + "/outcodes", outcodes, Optional.empty(), region);
      unless(
          !read.isEmpty(),
          pointer + "/outcodes",
          language ->
              region.conventions().hasDistricts()
                  ? language.text(
                      "Enter at least one district, like {{example}}.",
                      Map.of("example", PostcodeField.oneArea(region.conventions())))
                  : language.text("Enter at least one area.", Map.of()));
      RestaurantEditErrors.pence(pointer + "/feePence", feePence);
      RestaurantEditErrors.pence(pointer + "/minimumOrderPence", minimumOrderPence);
      return new DistrictFee(read, feePence, minimumOrderPence);
    }
  }

  /**
   * @param zones fees and minimum by distance; left out if they stay as they are
   * @param districts the same by postcode district
   */
  record Terms(
      Long minimumOrderPence,
      List<Band> bands,
      List<Zone> zones,
      @JsonInclude(JsonInclude.Include.NON_NULL) List<TypedDistrictFee> districts) {

    List<DistrictFee> toDistricts(List<DistrictFee> now, Optional<Postcode> own, Region region) {
      if (districts == null) {
        return now;
      }
      unless(
          districts.size() <= Bounds.DISTRICT_FEES,
          "/districts",
          "There can be at most {{max}} district fees. One fee can list several districts.",
          Map.of("max", Bounds.DISTRICT_FEES));
      List<DistrictFee> fees = new ArrayList<>();
      Set<String> priced = new HashSet<>();
      List<String> saved = now.stream().flatMap(fee -> fee.outcodes().stream()).toList();
      for (TypedDistrictFee typed : districts) {
        String pointer = "/districts/" + fees.size();
        unless(typed != null, pointer, "A district fee needs outcodes, a fee and a minimum order.");
        DistrictFee fee = typed.read(pointer, region);
        ProfileRequest.requireZeros(pointer + "/outcodes", fee.outcodes(), saved, own, region);
        for (String outcode : fee.outcodes()) {
          unless(
              priced.add(outcode),
              pointer + "/outcodes",
              "{{area}} already has a fee. List each district once.",
              Map.of("area", outcode));
        }
        fees.add(fee);
      }
      unless(
          priced.size() <= Bounds.OUTCODES,
          "/districts",
          "Enter at most {{max}} districts.",
          Map.of("max", Bounds.OUTCODES));
      return fees;
    }

    List<Zone> toZones(List<Zone> now, Region region) {
      if (zones == null) {
        return now;
      }
      unless(
          zones.isEmpty() || region.conventions().hasPositions(),
          "/zones",
          ProfileRequest.NO_DISTANCES.then(Phrase.of("Set fees by area instead."))::in);
      unless(
          zones.size() <= Bounds.FEE_BANDS,
          "/zones",
          "There can be at most {{max}} delivery zones.",
          Map.of("max", Bounds.FEE_BANDS));

      for (int i = 0; i < zones.size(); i++) {
        Zone zone = zones.get(i);
        String pointer = "/zones/" + i;
        unless(
            zone != null, pointer, "A delivery zone needs fromMetres, a fee and a minimum order.");
        RestaurantEditErrors.pence(pointer + "/extraFeePence", zone.extraFeePence());
        RestaurantEditErrors.pence(pointer + "/minimumOrderPence", zone.minimumOrderPence());
        int before = i == 0 ? 0 : zones.get(i - 1).fromMetres();
        unless(
            zone.fromMetres() > before && zone.fromMetres() <= Bounds.DELIVERY_METRES,
            pointer + "/fromMetres",
            "This distance must be greater than that of the previous delivery zone.");
      }
      return zones;
    }

    void check() {
      RestaurantEditErrors.pence("/minimumOrderPence", minimumOrderPence);
      unless(
          bands != null && !bands.isEmpty() && bands.size() <= Bounds.FEE_BANDS,
          "/bands",
          "Enter 1 to {{max}} delivery fee bands.",
          Map.of("max", Bounds.FEE_BANDS));
      for (int i = 0; i < bands.size(); i++) {
        Band band = bands.get(i);
        String pointer = "/bands/" + i;
        unless(band != null, pointer, "A delivery fee band needs minimumAmountPence and feePence.");
        RestaurantEditErrors.pence(pointer + "/minimumAmountPence", band.minimumAmountPence());
        RestaurantEditErrors.pence(pointer + "/feePence", band.feePence());
        unless(
            i == 0 || band.minimumAmountPence() > bands.get(i - 1).minimumAmountPence(),
            pointer + "/minimumAmountPence",
            "This order value must be greater than that of the previous delivery fee band.");
      }
    }
  }
}
