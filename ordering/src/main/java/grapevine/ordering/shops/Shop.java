package grapevine.ordering.shops;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * A restaurant's own ordering page. Each picture is the path of a photo or of a demo illustration.
 *
 * @param address the end of its link; see {@link ShopSlug}
 * @param colour as #rrggbb; null if not stated, like logo and cover
 * @param pictures by the id of the dish
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Shop(
    String restaurantId,
    String address,
    String colour,
    String logo,
    String cover,
    Map<String, String> pictures) {

  public Shop {
    pictures = Collections.unmodifiableMap(new TreeMap<>(pictures));
  }

  /** The shop of a cluster below feature level 6, which stores nothing about shops. */
  public static Shop plain(String restaurantId, String name) {
    return new Shop(restaurantId, ShopSlug.derived(restaurantId, name), null, null, null, Map.of());
  }

  public String path() {
    return ShopSlug.PATH + address;
  }
}
