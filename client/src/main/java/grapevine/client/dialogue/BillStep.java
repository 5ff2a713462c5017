package grapevine.client.dialogue;

import grapevine.client.json.Quote;
import grapevine.client.request.Requests;
import grapevine.client.text.PaymentText;
import grapevine.client.text.QuoteText;
import grapevine.client.text.RegionFormats;
import grapevine.client.text.RequestedTimeParser;
import grapevine.client.text.Screen;
import grapevine.common.region.Translator;
import grapevine.ordering.payments.PaymentMethod;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/** Gets a quote and shows the bill. The dialogue continues only if the basket can be ordered. */
record BillStep(DialogueContext conversation) {
  private static final String HELP =
      """
      This is your bill. Press Enter to continue.
      s switches between delivery and collection, b goes back to the basket.
      at tomorrow 18:30 sets the time when you want it, and at now means as soon as possible.
      voucher CODE applies a voucher, and voucher - removes it. tip 1.50 adds a tip.
      pay cash, pay card or pay online sets the payment method, and pay - clears it.\
      """;

  DialogueStep run() {
    OrderDraft draft = conversation.draft();
    while (true) {
      draft.quote = conversation.api().send(Requests.quote(draft.quoteRequest())).as(Quote.class);
      show();
      boolean orderable = draft.quote.orderable();
      String other = draft.collection ? "delivery" : "collection";
      PromptReply reply =
          conversation.ask(
              (orderable ? "Enter to continue" : "b to change the basket")
                  + ", s for "
                  + other
                  + ", at TIME for later",
              HELP);
      if (!reply.isText()) {
        return conversation.backOrLeave(reply, DialogueStep.BASKET);
      }
      if (reply.says("s")) {
        draft.collection = !draft.collection;
      } else if (!reply.text().isEmpty()) {
        change(reply.text());
      } else if (orderable) {
        return DialogueStep.DETAILS;
      }
      conversation.screen().line("");
    }
  }

  private void change(String text) {
    OrderDraft draft = conversation.draft();
    RegionFormats formats = conversation.screen().formats();
    int space = text.indexOf(' ');
    String value = space < 0 ? "" : text.substring(space + 1).strip();
    switch (space < 0 ? text : text.substring(0, space).toLowerCase(Locale.ROOT)) {
      case "at" -> {
        Optional<String> time = RequestedTimeParser.parse(value, formats);
        if (time.isPresent() || value.equals("now")) {
          draft.wantedAt = time.orElse(null);
        } else {
          conversation.say("Type a time like " + RequestedTimeParser.EXAMPLES + ".");
        }
      }
      case "voucher" -> draft.voucher = value.isEmpty() || value.equals("-") ? null : value;
      case "tip" -> {
        OptionalLong tip = formats.parseAmount(value);
        if (tip.isPresent()) {
          draft.tipPence = tip.getAsLong();
        } else {
          conversation.say(
              "Type the tip in "
                  + Translator.english(formats.region()).currencyName()
                  + ", like tip "
                  + formats.number(150)
                  + ".");
        }
      }
      case "pay" -> {
        Optional<PaymentMethod> method = PaymentMethodParser.parse(value);
        if (method.isPresent() || value.equals("-")) {
          draft.paymentMethod = method.orElse(null);
        } else {
          conversation.say("You can pay " + PaymentMethodParser.ALL + ".");
        }
      }
      default -> conversation.say("Type ? for help.");
    }
  }

  private void show() {
    Screen screen = conversation.screen();
    OrderDraft draft = conversation.draft();
    String service = draft.collection ? "Collection from " : "Delivery by ";
    screen.heading("Review: " + service + draft.restaurant.name());
    screen.show(QuoteText.lines(screen, draft.quote));
    if (draft.paymentMethod != null) {
      screen.paragraph("You pay " + PaymentText.methodText(draft.paymentMethod.name()) + ".");
    }
    QuoteText.arrival(screen.formats(), draft.quote).ifPresent(screen::paragraph);
    QuoteText.issues(screen, draft.quote).forEach(screen::line);
    if (!draft.quote.orderable()) {
      screen.line(screen.bad("This basket cannot be ordered as it is."));
    }
  }
}
