package grapevine.benchmark.evening;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses one HTTP response of server-sent events, from chunks that may end at any byte. */
final class EventParser {
  private static final Pattern RETRY_AFTER = Pattern.compile("\r\nretry-after: *(\\d{1,6})");
  private static final int STATUS_AT = "HTTP/1.1 ".length();

  private final Listener listener;
  private String head = "";
  private boolean isInBody;
  private boolean isChunked;
  private boolean isOver;
  private int chunkLeft;
  private int nextChunkSize = -1;
  private StringBuilder begunLine;
  private String id;
  private String event = "message";
  private String data;

  /** After {@code refused} or {@code ended} nothing follows. */
  interface Listener {
    /**
     * @param id null if the event has none
     */
    void event(String id, String name, String data);

    void refused(int status, long retryAfterMillis);

    void ended();
  }

  EventParser(Listener listener) {
    this.listener = listener;
  }

  /** The piece has one character for each byte. */
  void read(String piece) {
    int at = isInBody ? 0 : readHead(piece);
    while (at < piece.length() && !isOver) {
      if (!isChunked) {
        at = readLines(piece, at, piece.length());
      } else if (chunkLeft == 0) {
        readChunkSize(piece.charAt(at++));
      } else {
        int count = Math.min(chunkLeft, piece.length() - at);
        chunkLeft -= count;
        at = readLines(piece, at, at + count);
      }
    }
  }

  /** Returns where the body begins in this piece. */
  private int readHead(String piece) {
    int before = head.length();
    head += piece;
    int end = head.indexOf("\r\n\r\n");
    if (end < 0) {
      return piece.length();
    }
    String headers = head.substring(0, end).toLowerCase(Locale.ROOT);
    head = "";
    isInBody = true;
    isChunked = headers.contains("\r\ntransfer-encoding: chunked");
    int status = Integer.parseInt(headers, STATUS_AT, STATUS_AT + 3, 10);
    if (status != 200) {
      isOver = true;
      Matcher seconds = RETRY_AFTER.matcher(headers);
      listener.refused(status, seconds.find() ? 1000 * Long.parseLong(seconds.group(1)) : 0);
    }
    return end + 4 - before;
  }

  /** The line end after a chunk has no digits, and so is skipped. */
  private void readChunkSize(char next) {
    int digit = Character.digit(next, 16);
    if (digit >= 0) {
      nextChunkSize = 16 * Math.max(0, nextChunkSize) + digit;
    } else if (next == '\n' && nextChunkSize == 0) {
      isOver = true;
      listener.ended();
    } else if (next == '\n' && nextChunkSize > 0) {
      chunkLeft = nextChunkSize;
      nextChunkSize = -1;
    }
  }

  private int readLines(String piece, int from, int to) {
    int at = from;
    while (at < to) {
      int end = piece.indexOf('\n', at);
      if (end < 0 || end >= to) {
        begunLine =
            (begunLine == null ? new StringBuilder() : begunLine).append(piece.substring(at, to));
        break;
      }
      if (begunLine == null) {
        readLine(piece, at, end);
      } else {
        String line = begunLine.append(piece.substring(at, end)).toString();
        begunLine = null;
        readLine(line, 0, line.length());
      }
      at = end + 1;
    }
    return to;
  }

  private void readLine(String text, int from, int to) {
    if (from == to) {
      if (data != null) {
        listener.event(id, event, data);
      }
      id = null;
      event = "message";
      data = null;
    } else if (text.startsWith("data: ", from)) {
      data = text.substring(from + "data: ".length(), to);
    } else if (text.startsWith("event: ", from)) {
      event = text.substring(from + "event: ".length(), to);
    } else if (text.startsWith("id: ", from)) {
      id = text.substring(from + "id: ".length(), to);
    }
  }
}
