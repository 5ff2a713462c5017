package grapevine.frontend.api;

import grapevine.common.JsonSubtypeNames;
import grapevine.ordering.Answer;
import grapevine.protocol.Payload;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/** Extracts the only field of a cluster answer as raw bytes, to avoid parsing the answer's JSON. */
public final class AnswerUnwrapper {
  private final byte[] head;

  /**
   * @param type an answer with one component
   */
  public AnswerUnwrapper(Class<? extends Answer> type) {
    String field = type.getRecordComponents()[0].getName();
    this.head =
        ("{\"a\":\"" + JsonSubtypeNames.of(type) + "\",\"" + field + "\":")
            .getBytes(StandardCharsets.UTF_8);
  }

  /** Empty if the answer is of another type. */
  Optional<byte[]> in(Payload answer) {
    byte[] all = answer.bytes();
    return all.length > head.length && Arrays.equals(all, 0, head.length, head, 0, head.length)
        ? Optional.of(Arrays.copyOfRange(all, head.length, all.length - 1))
        : Optional.empty();
  }
}
