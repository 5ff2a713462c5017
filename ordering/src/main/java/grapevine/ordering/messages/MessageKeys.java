package grapevine.ordering.messages;

import grapevine.ordering.IndexKeys;
import grapevine.ordering.IndexEntry;

/**
 * The keys of notices and messages (see {@link IndexEntry}). They are sorted by their Lamport
 * timestamps, not by the authors' clocks. The author of an answer has seen the question, so the
 * answer has the higher timestamp, even if a clock is wrong. Disks depend on it: it must never
 * change.
 */
public final class MessageKeys {

  static final long BOARD = IndexKeys.of("board/notices");

  private MessageKeys() {}

  public static long thread(String thread) {
    return IndexKeys.of("thread/" + thread);
  }
}
