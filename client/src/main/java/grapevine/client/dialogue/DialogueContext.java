package grapevine.client.dialogue;

import grapevine.client.request.Connection;
import grapevine.client.request.ExitCode;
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

  DialogueContext forAnotherOrder() {
    OrderDraft another = new OrderDraft();
    another.isAnother = true;
    return new DialogueContext(api, prompt, screen, another);
  }

  /** Prints the state of the order after Ctrl-C. */
  void interrupted() {
    screen.line("");
    if (draft.outcomeUnknown) {
      printUnknownOutcome();
    } else {
      screen.line(draft.orderId == null ? "Interrupted. Nothing was ordered." : "Interrupted.");
    }
    draft.exitCode = ExitCode.INTERRUPTED;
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
      screen.line(draft.isAnother ? "Nothing else was ordered." : "Nothing was ordered.");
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
