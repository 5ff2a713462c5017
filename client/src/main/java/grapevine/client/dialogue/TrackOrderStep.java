package grapevine.client.dialogue;

import grapevine.api.Subscription;
import grapevine.client.demo.DemoCrew;
import grapevine.client.json.Order;
import grapevine.client.request.Requests;
import grapevine.client.text.OrderText;
import grapevine.client.text.Screen;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Shows each status change of the placed order, until the order is finished or the user presses
 * Enter. After tracking ends, the user can place a new order.
 */
record TrackOrderStep(DialogueContext conversation, DemoCrew crew) {
  private static final String HELP =
      "Status changes appear here automatically. Press Enter to stop following the"
          + " order; this does not cancel it, and you can order something else. To cancel"
          + " the order:";

  private static final int EVENTS_AHEAD_MAX = 100;
  private static final Duration LOOK = Duration.ofMillis(100);

  /** How long to wait for the first event, even if the input has ended. */
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  DialogueStep run() {
    Screen screen = conversation.screen();
    String orderId = conversation.draft().placed.id();
    if (conversation.prompt().isTraceShown().get()) {
      // Only a query makes the timestamp count the order's records, and a stream has no trace.
      // If links are slow, this is the query that waits for gossip.
      conversation.api().tryOnce(Requests.order(orderId));
    }
    try (DemoPlay play = new DemoPlay(conversation, crew)) {
      Optional<PromptReply> instead = play.offer();
      if (instead.isPresent()) {
        return conversation.leave(instead.get());
      }
      screen.paragraph("Following your order live. Press Enter to stop, or type ? for help.");
      boolean quits = follow(orderId, play);
      if (quits || !conversation.prompt().isPerson()) {
        return conversation.leave();
      }
      conversation.adviseOn(conversation.draft().placed);
      return DialogueStep.POSTCODE;
    }
  }

  /** Returns true if the user quits. */
  private boolean follow(String orderId, DemoPlay play) {
    BlockingQueue<Order> news = new LinkedBlockingQueue<>(EVENTS_AHEAD_MAX);
    try (Subscription stream = conversation.api().followOrder(orderId, news::offer)) {
      return show(stream, news, play);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private boolean show(Subscription stream, BlockingQueue<Order> news, DemoPlay play)
      throws InterruptedException {
    long patienceEnds = System.nanoTime() + PATIENCE.toNanos();
    String shown = "";
    while (true) {
      Order order = news.poll(LOOK.toMillis(), TimeUnit.MILLISECONDS);
      if (order != null) {
        conversation.draft().placed = order;
        String status = status(order);
        if (!status.equals(shown)) {
          conversation.say(status);
          shown = status;
        }
        if (order.isFinal()) {
          return false;
        }
      } else if (stream.isOver()) {
        conversation.screen().line("Live updates have stopped.");
        return false;
      } else if (!shown.isEmpty()) {
        play.advanceIfDue(conversation.draft().placed);
      }
      boolean mayStop = !shown.isEmpty() || System.nanoTime() > patienceEnds;
      LineSource.PendingInput typed =
          order == null && mayStop
              ? conversation.prompt().typedWithin(Duration.ZERO)
              : LineSource.PendingInput.NOTHING;
      if (typed == LineSource.PendingInput.HELP) {
        conversation.advise(HELP, "cancel " + conversation.draft().placed.id());
      } else if (typed != LineSource.PendingInput.NOTHING) {
        return typed == LineSource.PendingInput.QUIT;
      }
    }
  }

  /** Each line has the order's number, because the trace pushes earlier lines out of the window. */
  private String status(Order order) {
    String number = order.number().isEmpty() ? "" : order.shownNumber() + ": ";
    String status =
        OrderText.progress(
            conversation.screen().formats(), order, conversation.draft().isStoredTwice);
    return number + status + (order.isFinal() ? ". " + OrderText.ending(order) : "");
  }
}
