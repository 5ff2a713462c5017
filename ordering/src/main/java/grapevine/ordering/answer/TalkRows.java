package grapevine.ordering.answer;

import grapevine.common.Hash128;
import grapevine.ordering.state.OperationRow;

/** The ids of messages and notices, from their rows. */
final class TalkRows {

  private TalkRows() {}

  static Hash128 callHash(OperationRow row) {
    return new Hash128(row.callId().high(), row.callId().low());
  }
}
