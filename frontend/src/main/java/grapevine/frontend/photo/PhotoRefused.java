package grapevine.frontend.photo;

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

  PhotoRefused(Reason reason, String message) {
    super(message, null, false, false);
    this.reason = reason;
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
        "This picture has %d megapixels, but the limit for %s is %d. %s"
            .formatted(
                Math.max(Math.round(pixels / 1e6), pixelsMax / 1_000_000 + 1),
                what,
                pixelsMax / 1_000_000,
                remedy));
  }
}
