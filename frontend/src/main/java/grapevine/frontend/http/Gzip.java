package grapevine.frontend.http;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.NullMarked;

/** The content encoding {@code gzip}. */
@NullMarked
public final class Gzip {
  private Gzip() {}

  public static boolean isReadBy(ApiRequest request) {
    return request.header("Accept-Encoding").orElse("").contains("gzip");
  }

  public static byte[] compress(byte[] content) {
    ByteArrayOutputStream smaller = new ByteArrayOutputStream();
    try (GZIPOutputStream gzip = new GZIPOutputStream(smaller)) {
      gzip.write(content);
    } catch (IOException e) {
      throw new UncheckedIOException("writing to memory failed", e);
    }
    return smaller.toByteArray();
  }
}
