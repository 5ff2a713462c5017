package grapevine.frontend.photo;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import javax.imageio.stream.ImageInputStreamImpl;

/**
 * Gives a WebP file to its decoder, and refuses to go on when that has taken too much memory. A
 * small lossless picture can ask for 65,536 sets of tables, which would end the front end. The
 * decoder has to read each set, so it can be stopped here. It tells no length, or the decoder would
 * refuse plain logos for being so small. Only for the thread that creates it.
 */
final class RationedInput extends ImageInputStreamImpl {
  private static final long ALLOCATED_BYTES_MAX = 72_000_000;

  private final ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
  private final long allocatedBefore = threads.getCurrentThreadAllocatedBytes();
  private final ByteBuffer picture;
  private final int losslessEnd;

  RationedInput(PictureFile file) {
    picture = file.picture();
    losslessEnd = file.losslessEnd();
  }

  @Override
  public int read() {
    return hasMore() ? picture.get((int) streamPos++) & 0xff : -1;
  }

  @Override
  public int read(byte[] into, int offset, int length) {
    if (!hasMore()) {
      return -1;
    }
    int count = (int) Math.min(length, picture.limit() - streamPos);
    picture.get((int) streamPos, into, offset, count);
    streamPos += count;
    return count;
  }

  private boolean hasMore() {
    bitOffset = 0;
    // The lossy part that may follow makes much garbage, and keeps little.
    if (streamPos < losslessEnd
        && threads.getCurrentThreadAllocatedBytes() - allocatedBefore > ALLOCATED_BYTES_MAX) {
      throw PhotoRefused.damaged();
    }
    return streamPos < picture.limit();
  }
}
