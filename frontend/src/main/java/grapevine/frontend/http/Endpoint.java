package grapevine.frontend.http;

import java.util.concurrent.CompletableFuture;

/**
 * Handles the requests of one route, and must not block. To reject a request, it throws {@link
 * RequestRefused} or completes the future with that exception.
 */
public interface Endpoint {
  CompletableFuture<Reply> answer(ApiRequest request);
}
