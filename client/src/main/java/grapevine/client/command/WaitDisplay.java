package grapevine.client.command;

import grapevine.api.internal.Call;
import grapevine.api.internal.WaitListener;
import java.io.PrintStream;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Shows on a terminal that the client waits for an answer, once that takes longer than a second. On
 * Ctrl-C, prints how to repeat a write that has no answer yet.
 */
final class WaitDisplay implements WaitListener {
  private static final String CLEAR = "\r\u001b[K";
  private static final String[] TURNS = {"|", "/", "-", "\\"};
  private static final Pattern MOVE = Pattern.compile("/v1/orders/([\\w.-]+)/([a-z-]+)");
  private static final long FIRST_MILLIS = 1_000;
  private static final long TURN_MILLIS = 250;

  private final PrintStream err;
  private final boolean isTerminal;
  private final ScheduledThreadPoolExecutor clock;
  private Call waitedFor;
  private ScheduledFuture<?> turns;
  private int turn;

  WaitDisplay(PrintStream err, boolean isTerminal) {
    this.err = err;
    this.isTerminal = isTerminal;
    this.clock =
        new ScheduledThreadPoolExecutor(
            1,
            work -> {
              Thread thread = new Thread(work, "progress");
              thread.setDaemon(true);
              return thread;
            });
    clock.setRemoveOnCancelPolicy(true);
  }

  /** On Ctrl-C, reports a write without an answer. The JVM itself sets the exit code 130. */
  void reportOnInterrupt() {
    Runtime.getRuntime().addShutdownHook(new Thread(this::reportPending, "interrupted"));
  }

  @Override
  public synchronized void waitStarted(Call call) {
    if (isInBackground()) {
      return;
    }
    waitedFor = call;
    turn = 0;
    if (isTerminal) {
      turns =
          clock.scheduleAtFixedRate(this::show, FIRST_MILLIS, TURN_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  @Override
  public synchronized void outputFollows() {
    if (turn > 0) {
      err.print(CLEAR);
      err.flush();
    }
  }

  @Override
  public synchronized void waitEnded() {
    if (isInBackground()) {
      return;
    }
    if (turns != null) {
      turns.cancel(false);
      turns = null;
    }
    outputFollows();
    turn = 0;
    waitedFor = null;
  }

  /**
   * A live view also asks by itself. The user does not wait for that, and may have a write under
   * way.
   */
  private static boolean isInBackground() {
    return Thread.currentThread().isDaemon();
  }

  private synchronized void show() {
    if (waitedFor != null) {
      long seconds = (FIRST_MILLIS + turn * TURN_MILLIS) / 1_000;
      err.print(CLEAR + TURNS[turn % TURNS.length] + " waiting for an answer, " + seconds + " s");
      err.flush();
      turn++;
    }
  }

  /** The shell command for a status change, perhaps typed in {@code kitchen} or {@code courier}. */
  private static String command(Call call) {
    Matcher move = MOVE.matcher(call.relative());
    if (!move.matches()) {
      return " ";
    }
    String options = call.body().path("readyAt").isTextual() ? " --ready-in TIME" : "";
    options += call.body().path("reason").isTextual() ? " --reason REASON" : "";
    return "  grapevine " + move.group(2) + " " + move.group(1) + options;
  }

  private synchronized void reportPending() {
    if (waitedFor == null) {
      return;
    }
    outputFollows();
    if (waitedFor.writes()) {
      err.println();
      err.println("Interrupted. We do not know whether this was done. To make sure,");
      err.println("repeat it with the same key; it will not be done twice:");
      err.println(command(waitedFor) + " --key " + waitedFor.idempotencyKey());
    } else {
      err.println("Interrupted. The last request changed nothing.");
    }
    err.flush();
  }
}
