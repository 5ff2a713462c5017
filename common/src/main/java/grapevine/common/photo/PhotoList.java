package grapevine.common.photo;

import java.util.List;
import java.util.stream.Stream;

/**
 * The photos that one member knows of, by their hashes. A GET of {@link PhotoBlob#PATH} returns
 * this list.
 *
 * @param used on its disk, and used by its state
 * @param missing used by its state, but not on its disk, or damaged
 * @param unused on its disk, but not used: just uploaded, or waiting to be deleted
 */
public record PhotoList(List<String> used, List<String> missing, List<String> unused) {
  public static final PhotoList EMPTY = new PhotoList(List.of(), List.of(), List.of());

  /** All that are on its disk. */
  public List<String> held() {
    return Stream.concat(used.stream(), unused.stream()).toList();
  }
}
