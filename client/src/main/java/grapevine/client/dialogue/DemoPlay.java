package grapevine.client.dialogue;

import grapevine.api.GrapevineException;
import grapevine.api.Request;
import grapevine.client.demo.DemoCrew;
import grapevine.client.demo.DemoFailed;
import grapevine.client.json.Order;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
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
      "With yes, the accounts Demo cook and Demo courier take your order to its end, and Demo cook"
          + " becomes the restaurant's owner. With no, you get the commands to do that yourself.";

  private record Settings(boolean demo) {}

  private final DialogueContext conversation;
  private final DemoCrew crew;
  private DemoCrew.@Nullable Shift shift;
  private String status = "";
  private boolean isAnswered;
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
        attempt(() -> shift = crew.start(conversation.draft().restaurant.id()));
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
  void goOn(Order order) {
    DemoCrew.Shift working = shift;
    if (!order.status().equals(status)) {
      status = order.status();
      isAnswered = false;
      dueNanos = System.nanoTime() + PAUSE.toNanos();
    } else if (working != null && !isAnswered && System.nanoTime() - dueNanos >= 0) {
      isAnswered = true;
      attempt(() -> working.advance(order));
    }
  }

  @Override
  public void close() {
    if (shift != null) {
      shift.close();
      shift = null;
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
      return;
    } catch (GrapevineException failure) {
      conversation.explain(failure);
    } catch (DemoFailed failure) {
      conversation.say(String.valueOf(failure.getMessage()));
    }
    close();
    conversation.say("The client has stopped playing. Your order stays as it is.");
  }

  private void tellCommands() {
    String restaurant = conversation.draft().restaurant.id();
    conversation.say(
        "Nobody cooks in the demo unless you do. Use other terminals for these commands. KEY is the"
            + " file cluster.key in the demo's folder, usually data/cluster.key.");
    conversation
        .screen()
        .show(
            List.of(
                "  grapevine account create cook --role restaurant --cluster-key KEY",
                "  grapevine account own " + restaurant + " cook --cluster-key KEY",
                "  grapevine login cook --session cook.json",
                "  grapevine kitchen " + restaurant + " --session cook.json",
                "  grapevine account create rider --role courier --cluster-key KEY",
                "  grapevine login rider --session rider.json",
                "  grapevine courier --session rider.json"));
  }
}
