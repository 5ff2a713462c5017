package grapevine.client.dialogue;

import grapevine.api.GrapevineException;
import grapevine.client.json.Order;
import grapevine.client.request.ExitCode;
import grapevine.client.request.Requests;
import grapevine.client.text.PaymentText;
import grapevine.ordering.payments.PaymentMethod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Waits until the placed order is paid online. The user can switch to paying at the door instead.
 */
record AwaitPaymentStep(DialogueContext conversation) {

  DialogueStep run(Order placed) {
    OnlinePaymentWaiter wait =
        new OnlinePaymentWaiter(
            conversation.api(), conversation.screen(), conversation.screen()::line);
    conversation.say(
        "The restaurant receives your order once you have paid. Press Enter to pay at the door instead.");
    Order order = wait.await(placed, this::isTyped);
    while (order.isAwaitingPayment()) {
      List<String> words =
          new ArrayList<>(PaymentMethodParser.of(conversation.draft().quote.paymentMethods()));
      words.remove(PaymentMethodParser.of(PaymentMethod.ONLINE));
      PromptReply reply =
          conversation.ask(
              Question.ofWords(
                  String.join(" or ", words) + " to pay at the door, Enter to wait",
                  "If you pay at the door, any hold on your card is released.",
                  words));
      if (reply.kind() == PromptReply.Kind.QUIT) {
        return unpaid(order);
      }
      if (reply.kind() == PromptReply.Kind.END) {
        return paidOrNot(wait.await(order, () -> false));
      }
      order =
          reply.text().isEmpty() ? wait.await(order, this::isTyped) : atDoor(order, reply.text());
    }
    return paidOrNot(order);
  }

  private boolean isTyped() {
    return conversation.prompt().typedWithin(Duration.ZERO) != LineSource.PendingInput.NOTHING;
  }

  private Order atDoor(Order order, String typed) {
    Optional<PaymentMethod> method =
        PaymentMethodParser.parse(typed).filter(it -> it != PaymentMethod.ONLINE);
    if (method.isEmpty()) {
      conversation.say("That payment method is not available at the door.");
      return order;
    }
    try {
      return conversation.api().send(Requests.payAtDoor(order.id(), method.get())).as(Order.class);
    } catch (GrapevineException failure) {
      // The order is placed, so the dialogue must not say that nothing was ordered.
      conversation.explain(failure);
      return order;
    }
  }

  private DialogueStep paidOrNot(Order order) {
    conversation.draft().placed = order;
    if (order.isAwaitingPayment()) {
      return unpaid(order);
    }
    if (order.isCalledOff()) {
      conversation.draft().exitCode = ExitCode.FAILED;
    }
    conversation.screen().show(PaymentText.lines(conversation.screen(), order));
    return DialogueStep.FOLLOW;
  }

  private DialogueStep unpaid(Order order) {
    conversation.draft().placed = order;
    conversation.draft().exitCode = ExitCode.FAILED;
    return conversation.leave();
  }
}
