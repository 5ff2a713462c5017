package grapevine.client.dialogue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Reads lines from a pipe in a separate thread, so that callers can wait for one with a timeout. A
 * thread interrupt counts as the end of the input.
 */
final class PipedInput implements LineSource {
  private static final int LINES_AHEAD_MAX = 100;

  private final BlockingQueue<Optional<String>> lines = new LinkedBlockingQueue<>(LINES_AHEAD_MAX);
  private Optional<String> head;
  private volatile boolean isQuestionOpen;

  PipedInput(InputStream input) {
    Thread thread = new Thread(() -> readAll(input), "input");
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public boolean isAtEnd() {
    return peek().isEmpty();
  }

  @Override
  public Optional<String> next(Question question) {
    return next();
  }

  @Override
  public Optional<String> secret(String question) {
    return next();
  }

  private Optional<String> next() {
    isQuestionOpen = true;
    Optional<String> line = peek();
    isQuestionOpen = false;
    if (line.isPresent()) {
      head = null;
    }
    return line;
  }

  @Override
  public boolean isEditor() {
    return false;
  }

  @Override
  public boolean showsAbove(String line) {
    return false;
  }

  @Override
  public boolean isQuestionOpen() {
    return isQuestionOpen;
  }

  @Override
  public PendingInput typedWithin(Duration duration) {
    awaitLine(duration.toMillis());
    if (head == null) {
      return PendingInput.NOTHING;
    }
    PendingInput typed = head.map(PendingInput::of).orElse(PendingInput.ANYTHING);
    if (typed != PendingInput.ANYTHING && typed != PendingInput.QUIT) {
      head = null; // Other lines answer the next question.
    }
    return typed;
  }

  private Optional<String> peek() {
    awaitLine(Long.MAX_VALUE);
    return head;
  }

  private void awaitLine(long millis) {
    try {
      head = head != null ? head : lines.poll(millis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      head = Optional.empty();
    }
  }

  private void readAll(InputStream input) {
    try (BufferedReader reader =
        new BufferedReader(new InputStreamReader(input, StandardCharsets.UTF_8))) {
      for (String line = reader.readLine(); line != null; line = reader.readLine()) {
        lines.put(Optional.of(line));
      }
      lines.put(Optional.empty());
    } catch (IOException e) {
      // A broken pipe is the end of the input. If the queue is full, its lines are read first.
      lines.offer(Optional.empty());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
