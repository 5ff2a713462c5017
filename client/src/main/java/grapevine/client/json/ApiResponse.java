package grapevine.client.json;

/**
 * A successful API response, as {@code --json} prints it.
 *
 * @param isReplayed whether an earlier request with the same idempotency key had already applied
 *     the write
 */
public record ApiResponse(String json, boolean isReplayed) {
  public <T> T as(Class<T> type) {
    return JsonCodec.read(json, type);
  }

  public <T> Page<T> asPageOf(Class<T> item) {
    return JsonCodec.readPage(json, item);
  }
}
