package grapevine.client.dialogue;

import grapevine.api.GrapevineException;
import grapevine.api.Request;
import grapevine.client.json.Order;
import grapevine.client.request.ExitCode;
import grapevine.client.request.Requests;
import grapevine.client.text.OrderText;
import grapevine.client.text.Screen;
import grapevine.ordering.payments.PaymentMethod;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Asks for confirmation and places the order. After an attempt that got no response, the user
 * cannot go back to the basket: a changed basket needs a new idempotency key and could become a
 * second order.
 */
record PlaceOrderStep(DialogueContext conversation) {

  DialogueStep run() {
    Screen screen = conversation.screen();
    OrderDraft draft = conversation.draft();
    String total = screen.money(draft.quote.totalPence());
    Optional<PromptReply> instead = askHowToPay();
    if (instead.isPresent()) {
      return conversation.backOrLeave(instead.get(), DialogueStep.DETAILS);
    }
    if (draft.quote.ageConfirmationRequired()) {
      screen.paragraph(
          "Some items are for adults only. By ordering, you confirm that you are "
              + screen.formats().region().conventions().adultAge()
              + " or over. Have your ID ready.");
    }
    if (!draft.allergy.isEmpty()) {
      screen.paragraph("Allergy: " + draft.allergy);
    }
    if (!draft.note.isEmpty()) {
      screen.paragraph("Note: " + draft.note);
    }
    screen.paragraph(handOver());
    while (!draft.outcomeUnknown) {
      PromptReply reply =
          conversation.ask("Place this order for " + total + "? (yes/no)", "Type yes to order.");
      if (!reply.isText()) {
        return conversation.backOrLeave(reply, DialogueStep.DETAILS);
      }
      if (reply.says("no") || reply.says("n")) {
        screen.line("Not placed.");
        return DialogueStep.REVIEW;
      }
      if (reply.says("yes") || reply.says("y")) {
        break;
      }
      screen.line("Please type yes or no.");
    }
    return place();
  }

  private String handOver() {
    OrderDraft draft = conversation.draft();
    Stream<String> parts =
        draft.collection
            ? Stream.of(draft.name, draft.phone)
            : Stream.of(draft.name, draft.line1, draft.line2, draft.postcode, draft.phone);
    return (draft.collection ? "Collect from " : "From ")
        + draft.restaurant.name()
        + (draft.collection ? ", for " : ", to ")
        + parts.filter(part -> !part.isEmpty()).collect(Collectors.joining(", "))
        + ".";
  }

  /**
   * Only people are asked: piped answers have no line for this. Returns the reply of somebody who
   * goes back or leaves.
   */
  private Optional<PromptReply> askHowToPay() {
    OrderDraft draft = conversation.draft();
    List<String> words = PaymentMethodParser.of(draft.quote.paymentMethods());
    boolean isChosen =
        draft.paymentMethod != null && words.contains(PaymentMethodParser.of(draft.paymentMethod));
    if (isChosen || words.isEmpty() || draft.outcomeUnknown || !conversation.prompt().isPerson()) {
      return Optional.empty();
    }
    String choices = String.join(", ", words);
    while (true) {
      PromptReply reply =
          conversation.ask(
              Question.ofWords(
                  "How would you like to pay? (" + choices + ")",
                  "Cash and card are paid at the door. For online payment you get a link. Press Enter to pay at the door.",
                  words));
      if (!reply.isText()) {
        return Optional.of(reply);
      }
      Optional<PaymentMethod> method =
          PaymentMethodParser.parse(reply.text())
              .filter(it -> words.contains(PaymentMethodParser.of(it)));
      if (method.isPresent() || reply.text().isEmpty()) {
        draft.paymentMethod = method.orElse(null);
        return Optional.empty();
      }
      conversation.say("This restaurant accepts: " + choices + ".");
    }
  }

  private DialogueStep place() {
    OrderDraft draft = conversation.draft();
    Screen screen = conversation.screen();
    screen.paragraph("Placing your order ...");
    while (true) {
      try {
        Request request = Requests.place(draft.request(), draft.idempotencyKey());
        draft.isPlacing = true;
        if (draft.isInterrupted) {
          // Ctrl-C is handled by another thread. If it came before isPlacing was set, that thread
          // prints "Nothing was ordered", so the order must not be sent now.
          draft.isPlacing = false;
          return DialogueStep.LEAVE;
        }
        return placed(conversation.api().send(request).as(Order.class));
      } catch (GrapevineException failure) {
        if (failure.code().equals("OUTCOME_UNKNOWN")) {
          draft.outcomeUnknown = true;
        }
        draft.isPlacing = false;
        conversation.explain(failure);
        boolean retryHelps = ExitCode.of(failure) == ExitCode.UNREACHABLE;
        if (!draft.outcomeUnknown && !retryHelps) {
          draft.startNewCheckout();
          return reviewAgain();
        }
      }
      PromptReply reply =
          conversation.ask(
              "Enter to try again", "Press Enter to try again. Your food is ordered only once.");
      if (reply.isBack() && draft.outcomeUnknown) {
        screen.paragraph("You cannot go back until we know whether your order was placed.");
      } else if (!reply.isText()) {
        return leaveOrBack(reply);
      }
    }
  }

  private DialogueStep placed(Order order) {
    OrderDraft draft = conversation.draft();
    Screen screen = conversation.screen();
    draft.placed = order;
    draft.outcomeUnknown = false;
    draft.isPlacing = false;
    draft.isStoredTwice = OrderText.isSafe(order);
    screen
        .wrap("Placed: order " + OrderText.number(order))
        .forEach(line -> screen.line(screen.good(screen.bold(line))));
    screen.paragraph(OrderText.safety(order));
    return order.isAwaitingPayment()
        ? new AwaitPaymentStep(conversation).run(order)
        : DialogueStep.FOLLOW;
  }

  /** After a refusal, shows the bill again, because the price may have changed. */
  private DialogueStep reviewAgain() {
    PromptReply reply =
        conversation.ask("Enter to see the bill again", "The price may have changed.");
    return reply.isText()
        ? DialogueStep.REVIEW
        : conversation.backOrLeave(reply, DialogueStep.DETAILS);
  }

  private DialogueStep leaveOrBack(PromptReply reply) {
    DialogueStep next = conversation.backOrLeave(reply, DialogueStep.DETAILS);
    if (next == DialogueStep.LEAVE && !conversation.draft().outcomeUnknown) {
      conversation.draft().exitCode = ExitCode.UNREACHABLE;
    }
    return next;
  }
}
