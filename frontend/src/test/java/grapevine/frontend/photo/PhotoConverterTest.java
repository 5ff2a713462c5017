package grapevine.frontend.photo;

import static grapevine.frontend.fake.CraftedPictures.blownUp;
import static grapevine.frontend.fake.CraftedPictures.claiming;
import static grapevine.frontend.fake.CraftedPictures.lossyWebp;
import static grapevine.frontend.fake.Pictures.QUARTERS;
import static grapevine.frontend.fake.Pictures.exif;
import static grapevine.frontend.fake.Pictures.file;
import static grapevine.frontend.fake.Pictures.joined;
import static grapevine.frontend.fake.Pictures.jpeg;
import static grapevine.frontend.fake.Pictures.latin;
import static grapevine.frontend.fake.Pictures.quarters;
import static grapevine.frontend.fake.Pictures.withExif;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import grapevine.frontend.fake.CraftedPictures;
import grapevine.frontend.fake.Pictures;
import grapevine.frontend.photo.PhotoRefused.Reason;
import java.awt.Color;
import java.awt.Transparency;
import java.awt.color.ColorSpace;
import java.awt.color.ICC_Profile;
import java.awt.image.BufferedImage;
import java.awt.image.ComponentColorModel;
import java.awt.image.DataBuffer;
import java.awt.image.Raster;
import java.awt.image.WritableRaster;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.DeflaterInputStream;
import javax.imageio.IIOImage;
import org.junit.jupiter.api.Test;

class PhotoConverterTest {
  private static final BufferedImage COLOURS = quarters(64, 48, BufferedImage.TYPE_3BYTE_BGR);
  private static final byte[] JPEG = file(COLOURS, "jpeg", false);
  private static final byte[] PNG = file(COLOURS, "png", false);
  private static final byte[] WEBP = lossyWebp(64, 48);

  @Test
  void a_photo_gets_three_sizes_and_a_small_one_is_not_blown_up() {
    assertThat(sizes(jpeg(3000, 2000))).containsExactly("240x240", "720x480", "1440x960");
    assertThat(sizes(jpeg(300, 900))).containsExactly("240x240", "240x720", "300x900");
    assertThat(sizes(jpeg(9000, 1))).containsExactly("240x240", "720x1", "1440x1");
    assertThat(sizes(jpeg(1, 1))).containsExactly("240x240", "1x1", "1x1");
  }

  @Test
  void all_eight_orientations_come_out_upright() {
    // For each, which stored quarter is shown top left, top right, bottom left and bottom right.
    List<String> shown = List.of("0123", "1032", "3210", "2301", "0213", "2031", "3120", "1302");
    for (int orientation = 1; orientation <= 8; orientation++) {
      List<Color> upright =
          shown.get(orientation - 1).chars().mapToObj(digit -> QUARTERS.get(digit - '0')).toList();
      for (byte[] file :
          List.of(
              withExif(JPEG, exif(orientation, ByteOrder.BIG_ENDIAN)),
              withExif(JPEG, exif(orientation, ByteOrder.LITTLE_ENDIAN)),
              CraftedPictures.withChunk(PNG, "eXIf", exif(orientation, ByteOrder.BIG_ENDIAN)))) {
        assertQuarters("orientation " + orientation, file, upright);
        assertThat(sizes(file)).endsWith(orientation <= 4 ? "64x48" : "48x64");
      }
    }
  }

  @Test
  void a_photo_that_is_turned_and_shrunk_keeps_its_edges() {
    BufferedImage white = new BufferedImage(2017, 1001, BufferedImage.TYPE_3BYTE_BGR);
    filled(white.getRaster(), 255, 255, 255);
    byte[] stored = file(white, "jpeg", false);
    for (int orientation : List.of(3, 6, 7)) {
      byte[] blob =
          PhotoConverter.blobOf(withExif(stored, exif(orientation, ByteOrder.BIG_ENDIAN)));
      for (PhotoSize size : PhotoSize.values()) {
        BufferedImage made = Pictures.read(PackedPhoto.unpack(blob, size));
        assertThat(
                List.of(made.getRGB(0, 0), made.getRGB(made.getWidth() - 1, made.getHeight() - 1)))
            .containsOnly(Color.WHITE.getRGB());
      }
    }
  }

  @Test
  void nothing_but_the_pixels_is_kept() {
    byte[] commented = Pictures.withSegment(JPEG, 0xfe, latin("a comment"));
    byte[] file = joined(withExif(commented, exif(1, ByteOrder.BIG_ENDIAN)), latin("a film"), JPEG);
    assertThat(new String(file, StandardCharsets.ISO_8859_1)).contains(Pictures.POSITION);
    assertThat(PhotoConverter.blobOf(file)).isEqualTo(PhotoConverter.blobOf(JPEG));
    assertThat(new String(PhotoConverter.blobOf(file), StandardCharsets.ISO_8859_1))
        .doesNotContain(Pictures.POSITION, "Exif", "a comment", "a film");
  }

  @Test
  void the_usual_kinds_of_files_keep_their_colours() {
    assertQuarters("progressive", file(COLOURS, "jpeg", true), QUARTERS);
    assertQuarters("damaged notes", withExif(JPEG, latin("MM\0*\u007f\0\0\0")), QUARTERS);
    assertQuarters("interlaced", file(COLOURS, "png", true), QUARTERS);
    assertQuarters(
        "palette", file(quarters(64, 48, BufferedImage.TYPE_BYTE_INDEXED), "png", false), QUARTERS);
    assertQuarters(
        "opaque alpha",
        file(quarters(64, 48, BufferedImage.TYPE_INT_ARGB), "png", false),
        QUARTERS);
    assertPlain("WebP", WEBP, Color.GRAY);
  }

  @Test
  void grey_and_print_colours_are_not_paler_or_inverted() {
    Color grey = new Color(100, 100, 100);
    assertPlain("grey JPEG", file(grey(DataBuffer.TYPE_BYTE, 100), "jpeg", false), grey);
    assertPlain("grey PNG", file(grey(DataBuffer.TYPE_BYTE, 100), "png", false), grey);
    assertPlain("16 bits", file(grey(DataBuffer.TYPE_USHORT, 100 << 8), "png", false), grey);
    assertPlain("with alpha", file(grey(DataBuffer.TYPE_BYTE, 100, 255), "png", false), grey);
    assertPlain("both", file(grey(DataBuffer.TYPE_USHORT, 100 << 8, 0xffff), "png", false), grey);
    // Files hold the inks inverted: this is full magenta and yellow.
    WritableRaster inks =
        filled(
            Raster.createInterleavedRaster(DataBuffer.TYPE_BYTE, 64, 48, 4, null), 255, 0, 0, 255);
    byte[] printed = file(new IIOImage(inks, null, null), "jpeg", false);
    Color red = pixel(made(Pictures.withSegment(printed, 0xee, latin("Adobe\0d\0\0\0\0\0"))), 0);
    assertThat(red.getRed()).isGreaterThan(200);
    assertThat(Math.max(red.getGreen(), red.getBlue())).isLessThan(70);
  }

  /** Phones have a wider space of colours than pages. */
  @Test
  void a_colour_profile_is_applied() {
    byte[] profile = ICC_Profile.getInstance(ColorSpace.CS_LINEAR_RGB).getData();
    BufferedImage picture = new BufferedImage(64, 48, BufferedImage.TYPE_3BYTE_BGR);
    filled(picture.getRaster(), 55, 55, 55);
    byte[] file =
        Pictures.withSegment(
            file(picture, "jpeg", false), 0xe2, joined(latin("ICC_PROFILE\0\1\1"), profile));
    assertPlain("linear light", file, Color.GRAY);
  }

  /** An iPhone's screenshots are PNG files in Display P3. */
  @Test
  void the_colour_profile_of_a_png_is_applied_unless_it_is_damaged() throws IOException {
    byte[] profile = ICC_Profile.getInstance(ColorSpace.CS_LINEAR_RGB).getData();
    BufferedImage picture = new BufferedImage(64, 48, BufferedImage.TYPE_3BYTE_BGR);
    filled(picture.getRaster(), 255, 55, 0);
    byte[] png = file(picture, "png", false);

    assertPlain("linear light", withProfile(png, profile), new Color(255, 128, 0));
    assertPlain("cut off", withProfile(png, Arrays.copyOf(profile, 200)), new Color(255, 55, 0));
    assertPlain("huge", withProfile(png, new byte[5_000_000]), new Color(255, 55, 0));
  }

  @Test
  void transparency_becomes_white_unless_the_logo_would_vanish() {
    assertQuarters(
        "black", logo(Color.BLACK), List.of(Color.BLACK, Color.WHITE, Color.WHITE, Color.WHITE));
    Color slate = new Color(0x444b55);
    assertQuarters("white", logo(Color.WHITE), List.of(Color.WHITE, slate, slate, slate));
  }

  @Test
  void a_lossless_or_transparent_webp_is_refused() {
    for (String chunk : List.of("VP8L", "ALPH")) {
      assertRefused(
          CraftedPictures.webp(chunk, new byte[32]), Reason.OTHER_FORMAT, "Save it as a PNG");
    }
  }

  @Test
  void a_picture_of_noise_is_not_larger_than_others() {
    BufferedImage noise = new BufferedImage(1440, 1440, BufferedImage.TYPE_INT_RGB);
    noise.setRGB(0, 0, 1440, 1440, new Random(1).ints(1440 * 1440).toArray(), 0, 1440);
    byte[] blob = PhotoConverter.blobOf(file(noise, "jpeg", false));
    for (PhotoSize size : PhotoSize.values()) {
      assertThat(PackedPhoto.unpack(blob, size).length).isLessThanOrEqualTo(size.bytesMax);
    }
  }

  @Test
  void other_files_are_named_for_what_they_are() {
    assertRefused(new byte[0], Reason.EMPTY, "empty");
    Map.of(
            "\0\0\0\u0018ftypheic\0\0\0\0mif1heic", "HEIC",
            "\0\0\0\u001cftypavif\0\0\0\0avifmif1", "AVIF",
            "\0\0\0\u0014ftypqt  \0\0\0\0", "video",
            "<?xml version='1.0'?>\n<svg xmlns='http://www.w3.org/2000/svg'/>", "SVG",
            "<!DOCTYPE html><svg/>", "web page",
            "%PDF-1.7", "PDF",
            "GIF89a", "GIF",
            "II*\0", "TIFF",
            "--x\r\nContent-Disposition: form-data", "form",
            "Dish,Price", "not a JPEG, PNG or WebP")
        .forEach((start, name) -> assertRefused(latin(start), Reason.OTHER_FORMAT, name));
    assertRefused(CraftedPictures.webp("ANMF", new byte[32]), Reason.OTHER_FORMAT, "animated");
  }

  @Test
  void a_file_that_is_cut_off_anywhere_is_refused() {
    for (byte[] whole : List.of(withExif(JPEG, JPEG), file(COLOURS, "jpeg", true), PNG, WEBP)) {
      // A PNG is whole without the checksum of its empty last chunk.
      for (int length = 12; length < whole.length - 4; length++) {
        assertRefused(Arrays.copyOf(whole, length), Reason.CUT_OFF, "end of this picture");
      }
    }
  }

  @Test
  void too_many_pixels_are_refused_by_the_header_alone() {
    assertRefused(blownUp(JPEG, 12_000, 9_000, 0), Reason.TOO_MANY_PIXELS, "108 megapixels");
    assertRefused(
        claiming(PNG, 100_000, 100_000), Reason.TOO_MANY_PIXELS, "limit for a photo is 65");
    assertRefused(claiming(PNG, 60_000_000, 1), Reason.TOO_MANY_PIXELS, "One side");
    assertRefused(
        blownUp(file(COLOURS, "jpeg", true), 8_000, 6_000, 0),
        Reason.TOO_MANY_PIXELS,
        "'progressive'");
    assertRefused(lossyWebp(5_000, 4_000), Reason.TOO_MANY_PIXELS, "as a JPEG");
  }

  @Test
  void a_damaged_file_gives_a_photo_or_a_refusal() {
    Random dice = new Random(1);
    int refused = 0;
    for (byte[] whole : List.of(JPEG, PNG, lossyWebp(16, 16))) {
      for (int i = 0; i < 60; i++) {
        byte[] file = whole.clone();
        file[dice.nextInt(Math.min(file.length, 200))] ^= (byte) (1 << dice.nextInt(8));
        try {
          assertThat(PhotoConverter.blobOf(file)).isNotEmpty();
        } catch (PhotoRefused expected) {
          refused++;
        }
      }
    }
    assertThat(refused).isPositive();
  }

  private static byte[] logo(Color colour) {
    BufferedImage logo = new BufferedImage(64, 48, BufferedImage.TYPE_INT_ARGB);
    filled(
        logo.getSubimage(0, 0, 32, 24).getRaster(),
        colour.getRed(),
        colour.getGreen(),
        colour.getBlue(),
        255);
    return file(logo, "png", false);
  }

  private static BufferedImage grey(int type, int... samples) {
    boolean hasAlpha = samples.length == 2;
    var model =
        new ComponentColorModel(
            ColorSpace.getInstance(ColorSpace.CS_GRAY),
            hasAlpha,
            false,
            hasAlpha ? Transparency.TRANSLUCENT : Transparency.OPAQUE,
            type);
    return new BufferedImage(
        model, filled(model.createCompatibleWritableRaster(64, 48), samples), false, null);
  }

  private static WritableRaster filled(WritableRaster raster, int... samples) {
    for (int y = 0; y < raster.getHeight(); y++) {
      for (int x = 0; x < raster.getWidth(); x++) {
        raster.setPixel(x, y, samples);
      }
    }
    return raster;
  }

  private static List<String> sizes(byte[] file) {
    byte[] blob = PhotoConverter.blobOf(file);
    return Stream.of(PhotoSize.values())
        .map(size -> Pictures.read(PackedPhoto.unpack(blob, size)))
        .map(picture -> picture.getWidth() + "x" + picture.getHeight())
        .toList();
  }

  private static BufferedImage made(byte[] file) {
    return Pictures.read(PackedPhoto.unpack(PhotoConverter.blobOf(file), PhotoSize.SMALL));
  }

  private static Color pixel(BufferedImage small, int quarter) {
    return new Color(small.getRGB(40 + quarter % 2 * 160, 40 + quarter / 2 * 160));
  }

  private static byte[] withProfile(byte[] png, byte[] profile) throws IOException {
    try (var packed = new DeflaterInputStream(new ByteArrayInputStream(profile))) {
      return CraftedPictures.withChunk(png, "iCCP", joined(latin("P3\0\0"), packed.readAllBytes()));
    }
  }

  private static void assertPlain(String what, byte[] file, Color colour) {
    assertQuarters(what, file, List.of(colour, colour, colour, colour));
  }

  private static void assertQuarters(String what, byte[] file, List<Color> colours) {
    BufferedImage small = made(file);
    for (int quarter = 0; quarter < 4; quarter++) {
      Color got = pixel(small, quarter);
      Color wanted = colours.get(quarter);
      int apart =
          Math.abs(got.getRed() - wanted.getRed())
              + Math.abs(got.getGreen() - wanted.getGreen())
              + Math.abs(got.getBlue() - wanted.getBlue());
      assertThat(apart)
          .as("%s: quarter %d is %s, not %s", what, quarter, got, wanted)
          .isLessThan(30);
    }
  }

  private static void assertRefused(byte[] file, Reason reason, String words) {
    assertThatThrownBy(() -> PhotoConverter.blobOf(file))
        .as("%d bytes", file.length)
        .hasMessageContaining(words)
        .isInstanceOfSatisfying(
            PhotoRefused.class, refused -> assertThat(refused.reason()).isEqualTo(reason));
  }
}
