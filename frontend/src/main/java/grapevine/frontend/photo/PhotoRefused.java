package grapevine.frontend.photo;

import grapevine.common.region.Phrase;
import java.util.Map;

/**
 * Thrown when an uploaded file cannot be converted into a photo. The message tells the uploader
 * why, and what to do.
 */
public final class PhotoRefused extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** Why a photo was rejected. Clients depend on these names. */
  public enum Reason {
    EMPTY,
    OTHER_FORMAT,
    CUT_OFF,
    DAMAGED,
    TOO_MANY_PIXELS,
    NO_DECODER
  }

  private final Reason reason;
  private final transient Phrase detail;

  PhotoRefused(Reason reason, String message) {
    this(reason, Phrase.of(message));
  }

  private PhotoRefused(Reason reason, Phrase detail) {
    super(detail.toString(), null, false, false);
    this.reason = reason;
    this.detail = detail;
  }

  public Phrase detail() {
    return detail;
  }

  public Reason reason() {
    return reason;
  }

  static PhotoRefused cutOff() {
    return new PhotoRefused(
        Reason.CUT_OFF,
        "The end of this picture is missing. Copy or download it again, and upload the whole file.");
  }

  static PhotoRefused damaged() {
    return new PhotoRefused(
        Reason.DAMAGED,
        "This picture is damaged, or saved in an unusual format. Open it, save it again as a JPEG, and upload the new file.");
  }

  /**
   * @param what such as "a WebP picture"
   */
  static PhotoRefused tooManyPixels(long pixels, String what, long pixelsMax, String remedy) {
    return new PhotoRefused(
        Reason.TOO_MANY_PIXELS,
        Phrase.of(
                "This picture has {{size}} megapixels, but the limit for {{what}} is {{max}}.",
                Map.of(
                    "size",
                    Math.max(Math.round(pixels / 1e6), pixelsMax / 1_000_000 + 1),
                    "what",
                    Phrase.of(what),
                    "max",
                    pixelsMax / 1_000_000))
            .then(Phrase.of(remedy)));
  }
}
