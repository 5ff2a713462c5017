package grapevine.client.json;

/**
 * A successful API response, as {@code --json} prints it.
 *
 * @param isReplayed whether an earlier request with the same idempotency key had already applied
 *     the write
 * @param isPending whether the request was accepted, but is not done yet
 */
public record ApiResponse(String json, boolean isReplayed, boolean isPending) {
  /** The response to a request that is done. */
  public ApiResponse(String json, boolean isReplayed) {
    this(json, isReplayed, false);
  }

  public <T> T as(Class<T> type) {
    return JsonCodec.read(json, type);
  }

  public <T> Page<T> asPageOf(Class<T> item) {
    return JsonCodec.readPage(json, item);
  }
}
