package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.json.Answer;
import grapevine.client.json.Codec;
import grapevine.client.json.Message;
import grapevine.client.request.Connection;
import grapevine.client.request.Requests;
import grapevine.client.text.MessageText;
import grapevine.client.text.Screen;
import java.util.List;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code grapevine message}: messages about an order, between accounts, or to a whole group. */
@Command(
    name = "message",
    description = "Send and read messages.",
    subcommands = {
      MessageCommand.Send.class,
      MessageCommand.ListAll.class,
      MessageCommand.Read.class
    },
    footer = {
      "  grapevine message send --order ORDER \"No onions, please\"",
      "  grapevine message list --unread"
    })
final class MessageCommand extends BaseCommand {
  @Override
  public Integer call() {
    throw new UsageException("choose send, list or read");
  }

  @Command(
      name = "send",
      description = "Send a message.",
      footer = {
        "  grapevine message send --order ORDER \"No onions, please\"",
        "  grapevine message send --to Bob \"Lunch?\" --json",
        "  grapevine message send --customers-of RESTAURANT \"Two for one today\"",
        "  grapevine message send --couriers \"Mind the ice\""
      })
  static final class Send extends WriteCommand {
    @ArgGroup(multiplicity = "1")
    private Receiver receiver;

    @Parameters(paramLabel = "TEXT", description = "At most 1000 characters.")
    private String text;

    /** Exactly one of these options is given. */
    static final class Receiver {
      @Option(names = "--order", paramLabel = "ORDER", description = "All involved in an order.")
      private String order;

      @Option(names = "--to", paramLabel = "NAME", description = "One account.")
      private String account;

      @Option(
          names = "--customers-of",
          paramLabel = "RESTAURANT",
          description = "All customers of your restaurant.")
      private String restaurant;

      @Option(names = "--couriers", description = "All couriers (operators only).")
      private boolean couriers;
    }

    @Override
    Request request() {
      if (receiver.order != null) {
        return Requests.text(text, "/v1/orders/{id}/messages", receiver.order);
      }
      if (receiver.account != null) {
        return Requests.message(receiver.account, text);
      }
      return receiver.couriers
          ? Requests.text(text, "/v1/broadcasts")
          : Requests.text(text, "/v1/restaurants/{id}/broadcasts", receiver.restaurant);
    }

    @Override
    List<String> show(Screen screen, Answer answer) {
      return MessageText.message(screen, answer.as(Message.class));
    }
  }

  @Command(
      name = "list",
      description = "Show your latest messages in the order they were sent. * means unread.",
      footer = {
        "  grapevine message list --unread",
        "  grapevine message list --order ORDER",
        "  grapevine message list --with Bob --json"
      })
  static final class ListAll extends RequestCommand {
    @ArgGroup private Asked asked = new Asked();
    @Mixin private PageOptions part;

    /** At most one of these options is given. */
    static final class Asked {
      @Option(names = "--unread", description = "Only unread messages.")
      private boolean unread;

      @Option(names = "--order", paramLabel = "ORDER", description = "Only those about an order.")
      private String order;

      @Option(names = "--with", paramLabel = "NAME", description = "Only those with this account.")
      private String account;
    }

    @Override
    Answer ask(Connection api) {
      Request inbox =
          Request.get("/v1/messages")
              .withOptionalParameter("unread", asked.unread ? true : null)
              .withOptionalParameter("with", asked.account);
      return api.send(part.of(asked.order == null ? inbox : Requests.orderMessages(asked.order)));
    }

    @Override
    List<String> show(Screen screen, Answer answer) {
      return MessageText.messages(screen, answer.asPageOf(Message.class));
    }
  }

  @Command(
      name = "read",
      description = "Mark messages as read.",
      footer = {"  grapevine message read ID", "  grapevine message read ID ID --json"})
  static final class Read extends WriteCommand {
    @Parameters(arity = "1..100", paramLabel = "ID", description = "Ids from message list.")
    private List<String> ids;

    @Override
    Request request() {
      return Request.post("/v1/messages/read").withJson(Codec.write("ids", ids));
    }

    @Override
    List<String> show(Screen screen, Answer answer) {
      record Marked(List<String> ids) {}
      return List.of(screen.good("Read: " + answer.as(Marked.class).ids().size()));
    }
  }
}
