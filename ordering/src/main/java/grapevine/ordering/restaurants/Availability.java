package grapevine.ordering.restaurants;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.util.StdConverter;
import grapevine.ordering.Bounds;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.OpeningHours;
import grapevine.ordering.text.WeeklyHoursParser;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * When, and for which services, a dish or all dishes under a heading can be ordered.
 *
 * @param hours the same every week; null for whenever the restaurant is open
 * @param services empty for all services
 */
@JsonIgnoreProperties(value = "line", allowGetters = true)
public record Availability(
    @JsonInclude(JsonInclude.Include.NON_NULL)
        @JsonSerialize(converter = Availability.ToTemplate.class)
        @JsonDeserialize(converter = Availability.FromTemplate.class)
        OpeningHours hours,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<FulfilmentType> services) {
  public static final Availability ALWAYS = new Availability(null, List.of());

  public Availability {
    List<FulfilmentType> named = Bounds.list("services", services, Bounds.DISH_WORDS);
    List<FulfilmentType> known =
        Stream.of(FulfilmentType.values()).filter(named::contains).toList();
    services = known.size() == FulfilmentType.values().length ? List.of() : known;
  }

  /** Null in place of {@link #ALWAYS}, which is not written. */
  public static Availability orNull(Availability availability) {
    return ALWAYS.equals(availability) ? null : availability;
  }

  /** The hours as people write them, such as "Mon-Fri 12:00-14:00"; null without hours. */
  @JsonProperty
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public String line() {
    return hours == null ? null : WeeklyHoursParser.written(hours.toTemplate());
  }

  public boolean covers(long atMillis, ZoneId zone) {
    return hours == null || hours.appliesAt(atMillis, zone);
  }

  public boolean offers(FulfilmentType service) {
    return services.isEmpty() || services.contains(service);
  }

  /** Clients read menus as they are written here, so the hours have the form of the API. */
  static final class ToTemplate
      extends StdConverter<OpeningHours, Map<String, List<List<String>>>> {
    @Override
    public Map<String, List<List<String>>> convert(OpeningHours hours) {
      return hours.toTemplate();
    }
  }

  /** The reverse of {@link ToTemplate}. */
  static final class FromTemplate
      extends StdConverter<Map<String, List<List<String>>>, OpeningHours> {
    @Override
    public OpeningHours convert(Map<String, List<List<String>>> template) {
      return OpeningHours.ofTemplate(template);
    }
  }
}
