package grapevine.client.json;

/**
 * A successful answer, as {@code --json} prints it.
 *
 * @param isReplayed whether an earlier request with the same key had carried out the write
 */
public record Answer(String json, boolean isReplayed) {
  public <T> T as(Class<T> type) {
    return Codec.read(json, type);
  }

  public <T> Page<T> asPageOf(Class<T> item) {
    return Codec.readPage(json, item);
  }
}
