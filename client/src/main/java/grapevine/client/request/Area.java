package grapevine.client.request;

import grapevine.api.GrapevineException;
import grapevine.api.Request;
import grapevine.client.json.Answer;

/** Where a courier works: at the restaurants within this distance of a postcode. */
public record Area(String postcode, int withinMetres) {
  /** How front ends of earlier releases refuse a parameter that they do not know. */
  private static final String UNKNOWN_PARAMETER = "The parameters of this path are";

  /** A page of the deliveries here that nobody has claimed, the nearest first. */
  public Answer offers(Connection api, Integer limit, String cursor) {
    Request offers =
        Requests.deliveries(false)
            .withParameter("postcode", postcode)
            .withOptionalParameter("withinMetres", withinMetres);
    try {
      return api.send(Requests.page(offers, limit, cursor));
    } catch (GrapevineException e) {
      throw e.detail().startsWith(UNKNOWN_PARAMETER)
          ? e.withDetail(
              "This server is of an earlier release, which has no areas. Leave out --postcode.")
          : e;
    }
  }
}
