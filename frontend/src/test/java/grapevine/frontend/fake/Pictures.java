package grapevine.frontend.fake;

import grapevine.frontend.photo.PhotoConverter;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageWriteParam;
import javax.imageio.ImageWriter;
import javax.imageio.stream.MemoryCacheImageOutputStream;

/** Makes the picture files of tests. */
public final class Pictures {
  /** The colours of the quarters: top left, top right, bottom left, bottom right. */
  public static final List<Color> QUARTERS =
      List.of(Color.RED, Color.GREEN, Color.BLUE, Color.YELLOW);

  /** Stands in the notes of {@link #exif}, in place of a position. */
  public static final String POSITION = "54.7761N 1.5733W";

  private Pictures() {}

  /** A photo as replica managers keep it. */
  public static byte[] blob() {
    return PhotoConverter.blobOf(jpeg(40, 30));
  }

  public static BufferedImage quarters(int width, int height, int type) {
    BufferedImage picture = new BufferedImage(width, height, type);
    Graphics2D pen = picture.createGraphics();
    for (int i = 0; i < 4; i++) {
      pen.setColor(QUARTERS.get(i));
      pen.fillRect(i % 2 * width / 2, i / 2 * height / 2, width, height);
    }
    pen.dispose();
    return picture;
  }

  public static byte[] jpeg(int width, int height) {
    return file(quarters(width, height, BufferedImage.TYPE_3BYTE_BGR), "jpeg", false);
  }

  public static byte[] file(BufferedImage picture, String format, boolean isProgressive) {
    return file(new IIOImage(picture, null, null), format, isProgressive);
  }

  public static byte[] file(IIOImage picture, String format, boolean isProgressive) {
    ImageWriter writer = ImageIO.getImageWritersByFormatName(format).next();
    ImageWriteParam how = writer.getDefaultWriteParam();
    how.setProgressiveMode(
        isProgressive ? ImageWriteParam.MODE_DEFAULT : ImageWriteParam.MODE_DISABLED);
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try (var out = new MemoryCacheImageOutputStream(file)) {
      writer.setOutput(out);
      writer.write(null, picture, how);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return file.toByteArray();
  }

  public static BufferedImage read(byte[] file) {
    try {
      return ImageIO.read(new ByteArrayInputStream(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A camera's notes: where the top is, from 1 to 8, and a position. */
  public static byte[] exif(int orientation, ByteOrder order) {
    ByteBuffer notes = ByteBuffer.allocate(56 + POSITION.length()).order(order);
    notes.put(latin(order == ByteOrder.BIG_ENDIAN ? "MM" : "II")).putShort((short) 42).putInt(8);
    notes.putShort((short) 2);
    notes.putShort((short) 0x112).putShort((short) 3).putInt(1);
    notes.putShort((short) orientation).putShort((short) 0);
    notes.putShort((short) 0x8825).putShort((short) 4).putInt(1).putInt(38).putInt(0);
    notes.putShort((short) 1);
    notes.putShort((short) 0x1c).putShort((short) 7).putInt(POSITION.length()).putInt(56).putInt(0);
    return notes.put(latin(POSITION)).array();
  }

  public static byte[] withExif(byte[] jpeg, byte[] exif) {
    return withSegment(jpeg, 0xe1, joined(latin("Exif\0\0"), exif));
  }

  /** Puts a segment first, where phones have their notes. */
  public static byte[] withSegment(byte[] jpeg, int marker, byte[] data) {
    ByteBuffer head = ByteBuffer.allocate(6).put(jpeg, 0, 3).put((byte) marker);
    head.putShort((short) (data.length + 2));
    return joined(head.array(), data, Arrays.copyOfRange(jpeg, 2, jpeg.length));
  }

  public static byte[] joined(byte[]... parts) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    Stream.of(parts).forEach(all::writeBytes);
    return all.toByteArray();
  }

  /** One byte for each character. */
  public static byte[] latin(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }
}
