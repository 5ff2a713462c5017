package grapevine.frontend.fake;

import static grapevine.frontend.fake.Pictures.joined;
import static grapevine.frontend.fake.Pictures.latin;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.zip.CRC32;

/**
 * Picture files that are put together byte by byte: huge ones, and WebP, which Java cannot write.
 */
public final class CraftedPictures {
  private CraftedPictures() {}

  /**
   * Gives a small JPEG another size, and more bytes of pixels. It costs a decoder what a real one
   * does.
   */
  public static byte[] blownUp(byte[] jpeg, int width, int height, int moreBytes) {
    byte[] start = Arrays.copyOf(jpeg, jpeg.length - 2);
    int frame = 0;
    while (start[frame] != (byte) 0xff || (start[frame + 1] & 0xfd) != 0xc0) {
      frame++;
    }
    ByteBuffer.wrap(start).putShort(frame + 5, (short) height).putShort(frame + 7, (short) width);
    return joined(start, new byte[moreBytes], latin("\u00ff\u00d9"));
  }

  /** Gives a PNG another size, but not the pixels for it. */
  public static byte[] claiming(byte[] png, int width, int height) {
    return ByteBuffer.wrap(png.clone()).putInt(16, width).putInt(20, height).array();
  }

  /** Puts a chunk behind the header of a PNG. */
  public static byte[] withChunk(byte[] png, String name, byte[] data) {
    CRC32 sum = new CRC32();
    sum.update(joined(latin(name), data));
    ByteBuffer chunk = ByteBuffer.allocate(12 + data.length).putInt(data.length).put(latin(name));
    chunk.put(data).putInt((int) sum.getValue());
    return joined(Arrays.copyOf(png, 33), chunk.array(), Arrays.copyOfRange(png, 33, png.length));
  }

  /** A lossy WebP in which all bits are 0. That is grey. */
  public static byte[] lossyWebp(int width, int height) {
    int modeBytes = 1_000 + width * height / 64;
    ByteBuffer frame = ByteBuffer.allocate(10 + 2 * modeBytes).order(ByteOrder.LITTLE_ENDIAN);
    frame.putInt(0, modeBytes << 5 | 0x10).put(3, latin("\u009d\u0001*"));
    frame.putShort(6, (short) width).putShort(8, (short) height);
    return webp("VP8 ", frame.array());
  }

  public static byte[] webp(String chunk, byte[] data) {
    int padded = data.length + data.length % 2;
    ByteBuffer file = ByteBuffer.allocate(20 + padded).order(ByteOrder.LITTLE_ENDIAN);
    file.put(latin("RIFF")).putInt(12 + padded).put(latin("WEBP" + chunk));
    return file.putInt(data.length).put(data).array();
  }
}
