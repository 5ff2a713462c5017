package grapevine.client.dialogue;

import grapevine.api.GrapevineException;
import grapevine.client.request.Connection;
import grapevine.client.request.ExitCode;
import grapevine.client.text.ProblemText;
import grapevine.client.text.Screen;
import grapevine.ordering.payments.PaymentMethod;

/**
 * The interactive ordering dialogue, from entering a postcode to tracking the order. After a failed request, the user can retry.
 */
public final class OrderDialogue {
  private Conversation conversation;

  /**
   * @param method how the first order is paid; null if the user has not said
   */
  public OrderDialogue(Connection api, Prompt prompt, Screen screen, PaymentMethod method) {
    this.conversation = new Conversation(api, prompt, screen, new OrderDraft());
    conversation.draft().paymentMethod = method;
  }

  public ExitCode run() {
    Screen screen = conversation.screen();
    screen.line(screen.bold("Grapevine: order food near you"));
    screen.paragraph("At any prompt, type b to go back, q to quit or ? for help. Tab completes.");
    Step step = Step.POSTCODE;
    try {
      while (step != Step.LEAVE) {
        try {
          step = take(step);
        } catch (GrapevineException failure) {
          step = recover(step, failure);
        }
      }
    } catch (Interrupted e) {
      conversation.interrupted();
    }
    return conversation.draft().exitCode;
  }

  private Step take(Step step) {
    conversation.screen().line("");
    return switch (step) {
      case POSTCODE -> new PostcodeStep(conversation).run();
      case RESTAURANT -> new RestaurantStep(conversation).run();
      case BASKET -> new BasketStep(conversation).run();
      case REVIEW -> new ReviewStep(conversation).run();
      case DETAILS -> new DetailsStep(conversation).run();
      case PLACE -> new PlaceStep(conversation).run();
      case FOLLOW -> {
        Step next = new FollowStep(conversation).run();
        if (next == Step.POSTCODE) {
          conversation = conversation.forAnotherOrder();
        }
        yield next;
      }
      case LEAVE -> Step.LEAVE;
    };
  }

  private Step recover(Step step, GrapevineException failure) {
    Screen screen = conversation.screen();
    ProblemText.lines(screen, failure).forEach(screen::line);
    Reply reply =
        conversation.ask("Enter to try again", "Press Enter to try again. Nothing was ordered.");
    if (reply.isText()) {
      return step;
    }
    Step next = conversation.backOrLeave(reply, step.previous());
    if (next == Step.LEAVE) {
      conversation.draft().exitCode = ExitCode.of(failure);
    }
    return next;
  }
}
