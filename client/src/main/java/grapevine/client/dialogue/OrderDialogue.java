package grapevine.client.dialogue;

import grapevine.api.GrapevineException;
import grapevine.client.demo.DemoCrew;
import grapevine.client.request.Connection;
import grapevine.client.request.ExitCode;
import grapevine.client.request.WaitIndicator;
import grapevine.client.text.Screen;
import grapevine.ordering.payments.PaymentMethod;

/**
 * The interactive ordering dialogue, from entering a postcode to tracking the order. After a failed
 * request, the user can retry.
 */
public final class OrderDialogue {
  private final DemoCrew crew;
  private volatile DialogueContext conversation;

  /**
   * @param method how the first order is paid; null if the user has not said
   */
  public OrderDialogue(
      Connection api,
      Prompt prompt,
      Screen screen,
      PaymentMethod method,
      DemoCrew crew,
      CommandAdvice advice) {
    this.crew = crew;
    this.conversation = new DialogueContext(api, prompt, screen, advice, new OrderDraft());
    conversation.draft().paymentMethod = method;
  }

  /**
   * @param display reports a Ctrl-C that comes between two questions
   */
  public ExitCode run(WaitIndicator display) {
    display.reportInterruptBy(() -> conversation.interrupted());
    Screen screen = conversation.screen();
    screen.line(screen.bold("Grapevine: order food near you"));
    screen.paragraph("At any prompt, type b to go back, q to quit or ? for help. Tab completes.");
    DialogueStep step = DialogueStep.POSTCODE;
    try {
      while (step != DialogueStep.LEAVE) {
        try {
          step = take(step);
        } catch (GrapevineException failure) {
          step = recover(step, failure);
        }
      }
    } catch (PromptInterrupted e) {
      conversation.interrupted();
    } finally {
      display.reportInterruptBy(null);
    }
    return conversation.draft().exitCode;
  }

  private DialogueStep take(DialogueStep step) {
    conversation.screen().line("");
    return switch (step) {
      case POSTCODE -> new PostcodeStep(conversation).run();
      case RESTAURANT -> new RestaurantStep(conversation).run();
      case BASKET -> new BasketStep(conversation).run();
      case REVIEW -> new BillStep(conversation).run();
      case DETAILS -> new AddressStep(conversation).run();
      case PLACE -> new PlaceOrderStep(conversation).run();
      case FOLLOW -> {
        DialogueStep next = new TrackOrderStep(conversation, crew).run();
        if (next == DialogueStep.POSTCODE) {
          conversation = conversation.forAnotherOrder();
        }
        yield next;
      }
      case LEAVE -> DialogueStep.LEAVE;
    };
  }

  private DialogueStep recover(DialogueStep step, GrapevineException failure) {
    conversation.explain(failure);
    PromptReply reply = conversation.ask("Enter to try again", "Press Enter to try again.");
    if (reply.isText()) {
      return step;
    }
    DialogueStep next = conversation.backOrLeave(reply, step.previous());
    if (next == DialogueStep.LEAVE) {
      conversation.draft().exitCode = ExitCode.of(failure);
    }
    return next;
  }
}
