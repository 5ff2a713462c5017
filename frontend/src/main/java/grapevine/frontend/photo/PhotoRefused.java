package grapevine.frontend.photo;

/** No photo can be made from a file. The message tells its sender why, and what to do. */
public final class PhotoRefused extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** Clients switch on the names. */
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
        "The end of this picture is missing. Copy or download it again, and send the whole file.");
  }

  static PhotoRefused damaged() {
    return new PhotoRefused(
        Reason.DAMAGED,
        "This picture is damaged, or saved in an unusual way. Open it, save it again as a JPEG, and"
            + " send that.");
  }

  /**
   * @param what such as "a WebP picture"
   */
  static PhotoRefused tooManyPixels(long pixels, String what, long pixelsMax, String remedy) {
    return new PhotoRefused(
        Reason.TOO_MANY_PIXELS,
        "This picture has %d megapixels, and %s may have %d. %s"
            .formatted(
                Math.max(Math.round(pixels / 1e6), pixelsMax / 1_000_000 + 1),
                what,
                pixelsMax / 1_000_000,
                remedy));
  }
}
