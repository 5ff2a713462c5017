package grapevine.client.dialogue;

import grapevine.api.GrapevineException;
import grapevine.client.json.Order;
import grapevine.client.request.Connection;
import grapevine.client.request.ExitCode;
import grapevine.client.text.OrderText;
import grapevine.client.text.ProblemText;
import grapevine.client.text.Screen;
import java.util.OptionalInt;

/** The objects that all steps of the interactive ordering dialogue share. */
record DialogueContext(Connection api, Prompt prompt, Screen screen, OrderDraft draft) {

  PromptReply ask(String question, String help) {
    return prompt.ask(Question.personal(question, help));
  }

  PromptReply ask(Question question) {
    return prompt.ask(question);
  }

  void say(String text) {
    screen.paragraph(text);
  }

  void explain(GrapevineException failure) {
    screen.show(ProblemText.lines(screen, failure));
  }

  DialogueContext forAnotherOrder() {
    return new DialogueContext(api, prompt, screen, draft.next());
  }

  /** Prints what has been ordered, after Ctrl-C. Any thread may call it. */
  void interrupted() {
    draft.isInterrupted = true;
    screen.line("");
    if (draft.isPlacing || draft.outcomeUnknown) {
      printUnknownOutcome();
    } else {
      printOrdered("Interrupted. ");
    }
    draft.exitCode = ExitCode.INTERRUPTED;
  }

  private void printOrdered(String start) {
    Order placed = draft.placed;
    Order last = placed != null ? placed : draft.earlier;
    if (last == null) {
      say(start + "Nothing was ordered.");
      return;
    }
    String rest = placed == null ? " Nothing else was ordered." : "";
    say(start + "You have placed order " + OrderText.number(last) + "." + rest);
    say(
        last.isAwaitingPayment()
            ? "It expires unless it is paid. To pay: grapevine pay " + last.id()
            : "To see it again: grapevine show " + last.id());
  }

  private void printUnknownOutcome() {
    screen.paragraph("We do not know whether your order was placed.");
    screen.paragraph("Check your orders with: grapevine orders");
    screen.paragraph("To retry without ordering twice, use grapevine place with this --key:");
    screen.line("  " + draft.idempotencyKey());
  }

  /** Ends the dialogue after {@code q} or the end of input, and prints the state of the order. */
  DialogueStep leave(PromptReply reply) {
    if (draft.outcomeUnknown) {
      printUnknownOutcome();
      draft.exitCode = ExitCode.OUTCOME_UNKNOWN;
    } else if (reply.kind() == PromptReply.Kind.END) {
      screen.notice("The input ended before the order was placed. Nothing was ordered.");
      draft.exitCode = ExitCode.FAILED;
    } else {
      printOrdered("");
    }
    return DialogueStep.LEAVE;
  }

  /** Handles a reply without text: goes back one step, or ends the dialogue. */
  DialogueStep backOrLeave(PromptReply reply, DialogueStep previous) {
    return reply.isBack() ? previous : leave(reply);
  }

  /** A whole number from {@code min} to {@code max}, or empty. */
  static OptionalInt number(String text, int min, int max) {
    if (!text.matches("\\d{1,6}")) {
      return OptionalInt.empty();
    }
    int number = Integer.parseInt(text);
    return number < min || number > max ? OptionalInt.empty() : OptionalInt.of(number);
  }
}
