package grapevine.client.request;

import grapevine.api.GrapevineException;
import grapevine.api.Request;
import grapevine.client.json.ApiResponse;

/**
 * The area in which a courier works: either a radius around a postcode, or a list of postcode
 * districts.
 *
 * @param districts as the user typed them; null if the area is a radius
 */
public record CourierArea(String postcode, int withinMetres, String districts) {
  /** How front ends of earlier releases refuse a parameter that they do not know. */
  private static final String UNKNOWN_PARAMETER = "The parameters of this path are";

  /** A page of the deliveries here that nobody has claimed, the nearest first. */
  public ApiResponse offers(Connection api, Integer limit, String cursor) {
    Request all = Requests.deliveries(false);
    Request offers =
        districts != null
            ? all.withParameter("districts", districts)
            : all.withParameter("postcode", postcode)
                .withOptionalParameter("withinMetres", withinMetres);
    try {
      return api.send(Requests.page(offers, limit, cursor));
    } catch (GrapevineException e) {
      throw e.detail().startsWith(UNKNOWN_PARAMETER)
          ? e.withDetail(
              "This server runs an earlier release, which cannot filter by area. Leave out "
                  + option()
                  + ".")
          : e;
    }
  }

  public String option() {
    return districts == null ? "--postcode" : "--districts";
  }
}
