package grapevine.client.command;

import grapevine.client.json.Answer;
import grapevine.client.json.Quote;
import grapevine.client.request.Connection;
import grapevine.client.request.Requests;
import grapevine.client.text.QuoteText;
import grapevine.client.text.Screen;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code grapevine quote}: shows what a basket costs and whether it can be ordered. */
@Command(
    name = "quote",
    description = "Show the price of a basket without ordering it.",
    footer = {
      "  grapevine quote RESTAURANT --postcode \"DH1 3LE\" --item ITEM:2",
      "  grapevine quote RESTAURANT --postcode \"DH1 3LE\" --item ITEM:1:MILD,RICE",
      "  grapevine quote RESTAURANT --collection --item ITEM --at \"tomorrow 18:30\""
    })
final class QuoteCommand extends RequestCommand {
  @Mixin private BasketOptions basket;

  @Override
  Answer ask(Connection api) {
    return api.send(
        Requests.quote(Requests.checked(() -> basket.request(null, null, null).toQuoteRequest())));
  }

  @Override
  List<String> show(Screen screen, Answer answer) {
    return QuoteText.whole(screen, answer.as(Quote.class));
  }
}
