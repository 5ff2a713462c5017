package grapevine.client.command;

import grapevine.api.ConnectionSettings;
import grapevine.api.GrapevineException;
import grapevine.api.Request;
import grapevine.client.dialogue.LineSource;
import grapevine.client.json.ClusterSteps;
import grapevine.client.request.Connection;
import grapevine.client.text.GossipText;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Adds the cluster's gossip to a command's trace. A thread polls the steps that the page /cluster
 * draws, without the user's session. Its failures are silent, because the command reports its own.
 */
@NullMarked
final class GossipTrace {
  /** A little longer than a front end keeps its answer. */
  static final Duration POLL_PAUSE = Duration.ofMillis(450);

  static final Request STEPS = Request.get("/v1/cluster/steps");
  private static final Duration ANSWER_MAX = Duration.ofSeconds(2);
  private static final int UNPRINTED_MAX = 200;

  private final UserTerminal terminal;
  private final Supplier<List<String>> frontEnds;
  private final BooleanSupplier isShown;
  private final Optional<LineSource> dialogue;
  private final CountDownLatch commandEnds = new CountDownLatch(1);

  // Below: used by the polling thread, and by the command's thread before and after that runs.
  private final Queue<String> unprinted = new ArrayDeque<>();
  private @Nullable GossipText text;
  private @Nullable Connection connection;
  private int frontEnd;

  /**
   * @param dialogue the input of an interactive command, which shows gossip as it happens. Other
   *     commands show it at their end, so that it never interrupts a question.
   */
  GossipTrace(
      UserTerminal terminal,
      Supplier<List<String>> frontEnds,
      BooleanSupplier isShown,
      Optional<LineSource> dialogue) {
    this.terminal = terminal;
    this.frontEnds = frontEnds;
    this.isShown = isShown;
    this.dialogue = dialogue;
  }

  <T> T during(Supplier<T> command) {
    poll(); // Replica managers record their steps only once somebody has asked.
    Thread thread = new Thread(this::follow, "gossip-trace");
    thread.setDaemon(true);
    thread.start();
    try {
      return command.get();
    } finally {
      commandEnds.countDown();
      try {
        thread.join();
        unprinted.forEach(terminal.screen()::trace);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void follow() {
    try {
      while (!commandEnds.await(POLL_PAUSE.toMillis(), TimeUnit.MILLISECONDS)) {
        poll();
        dialogue.ifPresent(this::printAroundQuestion);
      }
      if (text != null) {
        Thread.sleep(POLL_PAUSE.toMillis()); // The gossip of the last request follows its answer.
        poll();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      disconnect();
    }
  }

  private void poll() {
    if (!isShown.getAsBoolean()) {
      text = null;
      unprinted.clear();
      return;
    }
    Optional<ClusterSteps> steps = fetch();
    if (steps.isEmpty()) {
      disconnect();
      frontEnd++;
      return;
    }
    if (text == null) {
      text = new GossipText(ZoneId.systemDefault());
    }
    unprinted.addAll(text.linesOf(steps.get()));
    while (unprinted.size() > UNPRINTED_MAX) {
      unprinted.remove();
    }
  }

  private Optional<ClusterSteps> fetch() {
    if (connection == null) {
      List<String> urls = frontEnds.get();
      frontEnd %= urls.size();
      ConnectionSettings settings =
          ConnectionSettings.of(urls.get(frontEnd)).withTimeout(ANSWER_MAX);
      connection = new Connection(settings, terminal.waitDisplay(), region -> {});
    }
    try {
      return connection.tryOnce(STEPS).map(answer -> answer.as(ClusterSteps.class));
    } catch (GrapevineException unreadable) {
      return Optional.empty();
    }
  }

  private void disconnect() {
    if (connection != null) {
      connection.close();
      connection = null;
    }
  }

  /** A line editor redraws its question below the lines. Without one, they wait for the answer. */
  private void printAroundQuestion(LineSource input) {
    while (!unprinted.isEmpty() && !input.isQuestionOpen()) {
      String line = unprinted.remove();
      if (!input.showsAbove(terminal.screen().traceLine(line))) {
        terminal.waitDisplay().outputFollows();
        terminal.screen().trace(line);
      }
    }
  }
}
