package grapevine.client.dialogue;

import grapevine.api.GrapevineException;
import grapevine.client.json.Order;
import grapevine.client.json.TextSanitizer;
import grapevine.client.request.Connection;
import grapevine.client.request.ExitCode;
import grapevine.client.text.OrderText;
import grapevine.client.text.ProblemText;
import grapevine.client.text.Screen;
import java.util.OptionalInt;

/** The objects that all steps of the interactive ordering dialogue share. */
record DialogueContext(
    Connection api, Prompt prompt, Screen screen, CommandAdvice advice, OrderDraft draft) {

  PromptReply ask(String question, String help) {
    return prompt.ask(Question.personal(question, help));
  }

  PromptReply ask(Question question) {
    return prompt.ask(question);
  }

  void say(String text) {
    screen.paragraph(text);
  }

  /** Prints a sentence, and below it a command with this client's options. */
  void advise(String sentence, String command) {
    showWithOptions(sentence, advice.program() + " " + command);
  }

  private void showWithOptions(String sentence, String words) {
    say(sentence);
    advice.lines(TextSanitizer.clean(words), screen.width()).forEach(screen::line);
  }

  void explain(GrapevineException failure) {
    screen.show(ProblemText.lines(screen, failure));
  }

  DialogueContext forAnotherOrder() {
    return new DialogueContext(api, prompt, screen, advice, draft.next());
  }

  /** Prints what has been ordered, after Ctrl-C. Any thread may call it. */
  void interrupted() {
    draft.isInterrupted = true;
    screen.line("");
    tellWhatWasOrdered("Interrupted. ");
    draft.exitCode = ExitCode.INTERRUPTED;
  }

  /** Ends the dialogue after {@code q} or the end of input. */
  DialogueStep leave(PromptReply reply) {
    if (draft.outcomeUnknown) {
      draft.exitCode = ExitCode.OUTCOME_UNKNOWN;
    } else if (reply.kind() == PromptReply.Kind.END && draft.lastPlaced() == null) {
      screen.notice("The input ended before the order was placed.");
      draft.exitCode = ExitCode.FAILED;
    }
    return leave();
  }

  DialogueStep leave() {
    tellWhatWasOrdered("");
    return DialogueStep.LEAVE;
  }

  /** Every way of leaving the dialogue ends with this. */
  private void tellWhatWasOrdered(String start) {
    if (draft.isPlacing || draft.outcomeUnknown) {
      say("We do not know whether your order was placed.");
      advise("Check your orders with:", "orders");
      showWithOptions(
          "To retry without ordering twice, give grapevine place these options:",
          "--key " + draft.idempotencyKey());
      return;
    }
    Order last = draft.lastPlaced();
    if (last == null) {
      say(start + "Nothing was ordered.");
      return;
    }
    String rest = draft.placed == null ? " Nothing else was ordered." : "";
    say(start + "You have placed order " + OrderText.number(last) + "." + rest);
    adviseOn(last);
  }

  void adviseOn(Order order) {
    if (order.isAwaitingPayment()) {
      advise("It expires unless it is paid. To pay:", "pay " + order.id());
    } else {
      advise("To see it again:", "show " + order.id());
    }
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
