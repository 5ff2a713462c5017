package grapevine.client.dialogue;

import grapevine.api.GrapevineException;
import grapevine.api.Request;
import grapevine.client.json.Order;
import grapevine.client.request.ExitCode;
import grapevine.client.request.Requests;
import grapevine.client.text.OrderText;
import grapevine.client.text.ProblemText;
import grapevine.client.text.Screen;

/**
 * Asks for confirmation and places the order. After an attempt without an answer, the user cannot
 * go back to the basket: a changed basket needs a new key and could become a second order.
 */
record PlaceStep(Conversation conversation) {

  Step run() {
    Screen screen = conversation.screen();
    OrderDraft draft = conversation.draft();
    String total = screen.money(draft.quote.totalPence());
    while (!draft.outcomeUnknown) {
      Reply reply =
          conversation.ask("Place this order for " + total + "? (yes/no)", "Type yes to order.");
      if (!reply.isText()) {
        return conversation.backOrLeave(reply, Step.DETAILS);
      }
      if (reply.says("no") || reply.says("n")) {
        screen.line("Not placed.");
        return Step.REVIEW;
      }
      if (reply.says("yes") || reply.says("y")) {
        break;
      }
    }
    return place();
  }

  private Step place() {
    OrderDraft draft = conversation.draft();
    Screen screen = conversation.screen();
    screen.paragraph("Placing your order ...");
    while (true) {
      try {
        Request request = Requests.place(draft.request(), draft.idempotencyKey());
        return placed(conversation.api().send(request).as(Order.class));
      } catch (GrapevineException failure) {
        ProblemText.lines(screen, failure).forEach(screen::line);
        draft.outcomeUnknown |= failure.code().equals("OUTCOME_UNKNOWN");
        boolean retryHelps = ExitCode.of(failure) == ExitCode.UNREACHABLE;
        if (!draft.outcomeUnknown && !retryHelps) {
          draft.startNewCheckout();
          return reviewAgain();
        }
      }
      Reply reply =
          conversation.ask(
              "Enter to try again", "Press Enter to try again. Your food is ordered only once.");
      if (reply.isBack() && draft.outcomeUnknown) {
        screen.paragraph("You cannot go back until we know whether your order was placed.");
      } else if (!reply.isText()) {
        return leaveOrBack(reply);
      }
    }
  }

  private Step placed(Order order) {
    OrderDraft draft = conversation.draft();
    Screen screen = conversation.screen();
    draft.outcomeUnknown = false;
    draft.orderId = order.id();
    screen
        .wrap("Placed: order " + draft.orderId)
        .forEach(line -> screen.line(screen.good(screen.bold(line))));
    screen.paragraph(OrderText.safety(order));
    return Step.FOLLOW;
  }

  /** After a refusal, shows the bill again, because the price may have changed. */
  private Step reviewAgain() {
    Reply reply = conversation.ask("Enter to see the bill again", "The price may have changed.");
    return reply.isText() ? Step.REVIEW : conversation.backOrLeave(reply, Step.DETAILS);
  }

  private Step leaveOrBack(Reply reply) {
    Step next = conversation.backOrLeave(reply, Step.DETAILS);
    if (next == Step.LEAVE && !conversation.draft().outcomeUnknown) {
      conversation.draft().exitCode = ExitCode.UNREACHABLE;
    }
    return next;
  }
}
