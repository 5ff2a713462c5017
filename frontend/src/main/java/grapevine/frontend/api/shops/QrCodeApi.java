package grapevine.frontend.api.shops;

import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.QrCode;
import grapevine.frontend.http.ApiRequest;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.shops.ShopSlug;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/**
 * Serves a shop's link as a QR code, in SVG so that it prints sharply at any size. The shop's
 * address is not looked up, because an owner may request the code for a new address before every
 * replica manager knows that address.
 */
public record QrCodeApi(ClusterEndpointWrapper calls) {
  private static final Pattern ADDRESS = Pattern.compile("[a-z0-9-]{1,200}");

  public void addTo(Router router) {
    router.bind("getShopQrCode", this::code);
  }

  private CompletableFuture<Reply> code(ApiRequest request) {
    String address = request.capture(0);
    if (!ADDRESS.matcher(address).matches()) {
      throw ProblemCode.NOT_FOUND.refused();
    }
    return ShopApi.origin(calls.forPage(request))
        .thenApply(origin -> QrCode.svg(origin + ShopSlug.PATH + address))
        .thenApply(svg -> Reply.of(200, "image/svg+xml", svg.getBytes(StandardCharsets.UTF_8)));
  }
}
