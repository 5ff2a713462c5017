package grapevine.client.json;

/**
 * A successful API response, as {@code --json} prints it.
 * @param isReplayed whether an earlier request with the same idempotency key had already applied the write
 */
public record Answer(String json, boolean isReplayed) {
  public <T> T as(Class<T> type) {
    return Codec.read(json, type);
  }

  public <T> Page<T> asPageOf(Class<T> item) {
    return Codec.readPage(json, item);
  }
}
