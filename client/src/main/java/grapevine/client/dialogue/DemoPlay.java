package grapevine.client.dialogue;

import grapevine.api.GrapevineException;
import grapevine.api.Request;
import grapevine.client.demo.DemoCrew;
import grapevine.client.demo.DemoFailed;
import grapevine.client.json.Order;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Nobody cooks in the demo. So after an order, this offers to play the kitchen and the courier, or
 * tells the user how to do that. It does nothing in a real shop, or for piped answers.
 */
@NullMarked
final class DemoPlay implements AutoCloseable {
  /** The time to read a status before the next one comes. */
  private static final Duration PAUSE = Duration.ofMillis(1_200);

  private static final String HELP =
      "With yes, a cook and a courier take your order to its end. The cook owns the restaurant"
          + " meanwhile, and both accounts are then deleted. With no, you get the commands to do"
          + " that yourself.";

  private record Settings(boolean demo) {}

  private final DialogueContext conversation;
  private final DemoCrew crew;

  /** Ctrl-C ends the process without unwinding the dialogue's thread. */
  private final Thread shutdownHook = new Thread(this::endShift, "demo crew");

  private volatile DemoCrew.@Nullable Shift shift;
  private volatile boolean isOver;
  private String status = "";
  private boolean hasMovedForStatus;
  private long dueNanos;

  DemoPlay(DialogueContext conversation, DemoCrew crew) {
    this.conversation = conversation;
    this.crew = crew;
  }

  /** Returns a reply only if the user quits. */
  Optional<PromptReply> offer() {
    if (!isDemo()) {
      return Optional.empty();
    }
    while (crew.hasKey()) {
      PromptReply reply =
          conversation.ask("Demo: shall I play the kitchen and the courier? [yes]", HELP);
      if (reply.says("") || reply.says("y") || reply.says("yes")) {
        attempt(this::startShift);
        return Optional.empty();
      }
      if (reply.isBack() || reply.says("n") || reply.says("no")) {
        break;
      }
      if (!reply.isText()) {
        return Optional.of(reply);
      }
    }
    tellCommands();
    return Optional.empty();
  }

  /** Called often. Makes the next move once the user has had time to see this status. */
  void advanceIfDue(Order order) {
    DemoCrew.Shift working = shift;
    if (!order.status().equals(status)) {
      status = order.status();
      hasMovedForStatus = false;
      dueNanos = System.nanoTime() + PAUSE.toNanos();
    } else if (working != null && !hasMovedForStatus && System.nanoTime() - dueNanos >= 0) {
      hasMovedForStatus = true;
      attempt(() -> working.advance(order));
    }
  }

  @Override
  public void close() {
    endShift();
    try {
      Runtime.getRuntime().removeShutdownHook(shutdownHook);
    } catch (IllegalStateException alreadyShuttingDown) {
      // The hook finds the shift ended.
    }
  }

  /** Synchronized, so that Ctrl-C waits until there is a whole shift to end. */
  private synchronized void startShift() {
    try {
      Runtime.getRuntime().addShutdownHook(shutdownHook);
    } catch (IllegalStateException alreadyShuttingDown) {
      return;
    }
    shift = crew.start(conversation.draft().restaurant.id());
  }

  private synchronized void endShift() {
    DemoCrew.Shift ending = shift;
    shift = null;
    isOver = true;
    if (ending != null) {
      try {
        ending.close();
      } catch (DemoFailed failure) {
        conversation.say(String.valueOf(failure.getMessage()));
      }
    }
  }

  private boolean isDemo() {
    OrderDraft draft = conversation.draft();
    return conversation.prompt().isPerson()
        && draft.menu.demo()
        && !draft.placed.isFinal()
        && conversation
            .api()
            .tryOnce(Request.get("/v1/settings"))
            .filter(answer -> answer.as(Settings.class).demo())
            .isPresent();
  }

  private void attempt(Runnable work) {
    try {
      work.run();
    } catch (GrapevineException failure) {
      stopPlaying(() -> conversation.explain(failure));
    } catch (DemoFailed failure) {
      stopPlaying(() -> conversation.say(String.valueOf(failure.getMessage())));
    }
  }

  private void stopPlaying(Runnable tellWhy) {
    if (isOver) {
      return; // Ctrl-C has deleted the accounts in the middle of a move.
    }
    tellWhy.run();
    endShift();
    conversation.say("The client has stopped playing. Your order stays as it is.");
  }

  private void tellCommands() {
    String restaurant = conversation.draft().restaurant.id();
    conversation.say(
        "Nobody cooks in the demo unless you do. Use other terminals for these commands. KEY is the"
            + " file cluster.key in the demo's folder, usually data/cluster.key.");
    CommandAdvice advice = conversation.advice();
    Stream<String> commands =
        Stream.of(
            "account create cook --role restaurant --cluster-key KEY",
            "account own " + restaurant + " cook --cluster-key KEY",
            "login cook --session cook.json",
            "kitchen " + restaurant + " --session cook.json",
            "account create rider --role courier --cluster-key KEY",
            "login rider --session rider.json",
            "courier --session rider.json");
    conversation.screen().show(commands.map(it -> "  " + advice.program() + " " + it).toList());
    if (!advice.frontEnds().isEmpty()) {
      conversation.say("Add this to each: " + advice.frontEndOption());
    }
  }
}
