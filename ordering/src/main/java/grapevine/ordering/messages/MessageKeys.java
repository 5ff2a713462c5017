package grapevine.ordering.messages;

import grapevine.ordering.IndexEntry;
import grapevine.ordering.IndexKeys;

/**
 * The index keys of notices and messages (see {@link IndexEntry}). Messages are sorted by Lamport
 * timestamp, not by the authors' clocks. The author of a reply has seen the question, so the reply
 * has the higher timestamp, even if a clock is wrong. The keys are stored on disk, so they must
 * never change.
 */
public final class MessageKeys {

  static final long BOARD = IndexKeys.of("board/notices");

  private MessageKeys() {}

  public static long thread(String thread) {
    return IndexKeys.of("thread/" + thread);
  }
}
