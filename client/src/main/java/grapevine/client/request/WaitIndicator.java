package grapevine.client.request;

import grapevine.api.Request;
import grapevine.client.json.JsonCodec;
import java.io.PrintStream;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Shows a wait indicator on the terminal when a response takes longer than a second. On Ctrl-C, the
 * client prints how to retry a write that has no response yet.
 */
public final class WaitIndicator {
  private static final String CLEAR = "\r\u001b[K";
  private static final String[] TURNS = {"|", "/", "-", "\\"};
  private static final Pattern MOVE =
      Pattern.compile(
          "POST /v1/orders/([\\w.-]+)/(accept|reject|prepare|delay|ready|collect|cancel|claim|release|pick-up|deliver|fail)");
  private static final long FIRST_MILLIS = 1_000;
  private static final long TURN_MILLIS = 250;

  private final PrintStream err;
  private final boolean isTerminal;
  private final ScheduledExecutorService clock;
  private boolean isWaiting;
  private boolean isInterrupted;
  private boolean commandTakesKey;

  /** The write that waits for its answer, else null. */
  private Request write;

  /** Replaces the usual report of Ctrl-C, else null. */
  private Runnable report;

  private ScheduledFuture<?> turns;
  private int turn;

  public WaitIndicator(PrintStream err, boolean isTerminal) {
    this(err, isTerminal, daemonClock());
  }

  WaitIndicator(PrintStream err, boolean isTerminal, ScheduledExecutorService clock) {
    this.err = err;
    this.isTerminal = isTerminal;
    this.clock = clock;
  }

  private static ScheduledExecutorService daemonClock() {
    ScheduledThreadPoolExecutor clock =
        new ScheduledThreadPoolExecutor(
            1,
            work -> {
              Thread thread = new Thread(work, "progress");
              thread.setDaemon(true);
              return thread;
            });
    clock.setRemoveOnCancelPolicy(true);
    return clock;
  }

  /** On Ctrl-C, reports a write without an answer. The JVM itself sets the exit code 130. */
  public void reportOnInterrupt() {
    Runtime.getRuntime().addShutdownHook(new Thread(this::interrupted, "interrupted"));
  }

  /** Lets a dialogue, which knows what its requests mean, report Ctrl-C itself. Null ends that. */
  public synchronized void reportInterruptBy(Runnable own) {
    report = own;
  }

  /** Says whether the running command has --key, which the advice after Ctrl-C may then name. */
  public synchronized void commandTakesKey(boolean takesKey) {
    commandTakesKey = takesKey;
  }

  /** Waits for a call that changes nothing. */
  <T> T during(Supplier<T> call) {
    return during(null, call);
  }

  <T> T during(Request request, Supplier<T> call) {
    if (isInBackground()) {
      return call.get();
    }
    waitStarted(request);
    try {
      return call.get();
    } finally {
      waitEnded();
    }
  }

  private synchronized void waitStarted(Request request) {
    isWaiting = true;
    write = request != null && request.key().isPresent() ? request : null;
    turn = 0;
    if (isTerminal) {
      turns =
          clock.scheduleAtFixedRate(this::show, FIRST_MILLIS, TURN_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  /** Clears the line, because something else is about to be printed. */
  public synchronized void outputFollows() {
    if (turn > 0) {
      err.print(CLEAR);
      err.flush();
    }
  }

  private synchronized void waitEnded() {
    if (turns != null) {
      turns.cancel(false);
      turns = null;
    }
    outputFollows();
    turn = 0;
    isWaiting = false;
  }

  /**
   * A live view also asks by itself. The user does not wait for that, and may have a write under
   * way.
   */
  private static boolean isInBackground() {
    return Thread.currentThread().isDaemon();
  }

  private synchronized void show() {
    if (isWaiting && !isInterrupted) {
      long seconds = (FIRST_MILLIS + turn * TURN_MILLIS) / 1_000;
      err.print(CLEAR + TURNS[turn % TURNS.length] + " waiting for a response, " + seconds + " s");
      err.flush();
      turn++;
    }
  }

  /**
   * What stands before --key in the command that repeats a write. An interactive command has no
   * --key, so this names another command. Empty if there is none.
   */
  private Optional<String> retryCommand(Request request) {
    Matcher move = MOVE.matcher(request.toString());
    if (!move.matches()) {
      return commandTakesKey ? Optional.of(" ") : Optional.empty();
    }
    Requests.StatusChange body =
        JsonCodec.read(request.json().orElse("{}"), Requests.StatusChange.class);
    String options =
        (body.readyAt().isEmpty() ? "" : " --ready-in TIME")
            + (body.reason().isEmpty() ? "" : " --reason REASON");
    return Optional.of("  grapevine " + move.group(2) + " " + move.group(1) + options);
  }

  /** Other threads run until the JVM has ended, so the line must not be drawn again. */
  synchronized void interrupted() {
    isInterrupted = true;
    if (!isWaiting && report == null) {
      return;
    }
    outputFollows();
    turn = 0;
    Optional<String> retry = Optional.ofNullable(write).flatMap(this::retryCommand);
    if (report != null) {
      report.run();
    } else if (retry.isPresent()) {
      err.println();
      err.println("Interrupted. We do not know whether the request succeeded. To make sure,");
      err.println("retry with the same key; it will not be applied twice:");
      err.println(retry.get() + " --key " + write.key().orElseThrow());
    } else if (write != null) {
      err.println();
      err.println("Interrupted. We do not know whether the request succeeded.");
    } else {
      err.println("Interrupted. The last request changed nothing.");
    }
    err.flush();
  }
}
