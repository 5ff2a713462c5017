package grapevine.common.link;

import grapevine.common.codec.WireWriter;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;

/**
 * The messages that wait to be sent over one connection, already encoded into frames. The queue's
 * total size is limited. Only one frame is in flight at a time, and messages that are queued in the
 * meantime go into the next frame. Thread-safe.
 */
final class FrameQueue {
  private final int bytesMax;
  private final ArrayDeque<byte[]> full = new ArrayDeque<>();
  private long fullBytes;
  private final WireWriter gathering = new WireWriter();
  private int gathered;
  private boolean isOneOnItsWay;
  private boolean isClosed;

  FrameQueue(int bytesMax) {
    this.bytesMax = bytesMax;
    startFrame();
  }

  /**
   * False if the queue is closed or full. Messages are lost then, as the protocol allows, and the
   * connection must end.
   */
  synchronized boolean offer(List<? extends LinkMessage> messages) {
    for (LinkMessage message : messages) {
      if (isClosed || !offer(message)) {
        return false;
      }
    }
    return true;
  }

  /** The next frame, unless nothing waits or another is on its way. */
  synchronized Optional<ByteBuffer> poll() {
    if (isClosed || isOneOnItsWay) {
      return Optional.empty();
    }
    if (full.isEmpty() && gathered > 0) {
      endFrame();
    }
    if (full.isEmpty()) {
      return Optional.empty();
    }
    isOneOnItsWay = true;
    byte[] frame = full.remove();
    fullBytes -= frame.length;
    return Optional.of(ByteBuffer.wrap(frame));
  }

  /** The polled frame was sent, so the next may be polled. */
  synchronized void sent() {
    isOneOnItsWay = false;
  }

  /** Drops what waits. Returns whether the queue was open until now. */
  synchronized boolean close() {
    boolean wasOpen = !isClosed;
    isClosed = true;
    full.clear();
    startFrame();
    return wasOpen;
  }

  private boolean offer(LinkMessage message) {
    if (!LinkCodec.add(gathering, gathered, message)) {
      endFrame();
      LinkCodec.add(gathering, gathered, message);
    }
    gathered++;
    return fullBytes + gathering.sink().size() <= bytesMax;
  }

  private void endFrame() {
    byte[] frame = gathering.toBytes();
    full.add(frame);
    fullBytes += frame.length;
    startFrame();
  }

  private void startFrame() {
    LinkCodec.startFrame(gathering);
    gathered = 0;
  }
}
