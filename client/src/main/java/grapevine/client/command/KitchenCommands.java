package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.console.KitchenConsole;
import grapevine.client.console.TicketDispatcher;
import grapevine.client.dialogue.Prompt;
import grapevine.client.json.Answer;
import grapevine.client.json.Order;
import grapevine.client.request.Connection;
import grapevine.client.request.ExitCode;
import grapevine.client.request.Requests;
import grapevine.client.text.OrderText;
import grapevine.client.text.Screen;
import grapevine.client.text.TakingsText;
import grapevine.client.ticket.Paper;
import grapevine.client.ticket.PrinterPort;
import grapevine.client.ticket.Ticket;
import grapevine.client.ticket.TicketPrinter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * A kitchen's commands for its orders. Those that only change a status are in {@link MoveCommands}.
 */
final class KitchenCommands {
  private KitchenCommands() {}

  @Command(
      name = "kitchen",
      description = "See your restaurant's orders as they arrive, and accept or reject them.",
      footer = {
        "  grapevine kitchen RESTAURANT",
        "  grapevine kitchen dh1-3le-burger --session kitchen.json",
        "  grapevine kitchen RESTAURANT --print /dev/usb/lp0",
        "  grapevine kitchen RESTAURANT --print 192.168.1.50:9100 --paper 58",
        "",
        "Type ? for the list of commands, q to quit."
      })
  static final class KitchenCommand extends DialogueCommand {
    @Mixin private RestaurantArgument restaurant;

    @Option(
        names = "--print",
        paramLabel = "PRINTER",
        description =
            "Print each accepted order on this thermal printer (ESC/POS): its device, its HOST:9100, or a file.")
    private String printer;

    @Option(
        names = "--paper",
        paramLabel = "MM",
        description = "The width of its paper: 58 (32 columns), or 80 (42 columns, the default).")
    private String paper;

    @Override
    ExitCode talk(Connection api, Prompt prompt, Screen screen) {
      if (printer == null) {
        if (paper != null) {
          throw new UsageException("--paper needs --print");
        }
        return new KitchenConsole(api, prompt, screen, restaurant.id(), Optional.empty()).run();
      }
      Ticket ticket = new Ticket(paper());
      PrinterPort port = port();
      screen.paragraph("Tickets go to " + port.name() + ".");
      Consumer<String> news = text -> screen.wrap(text).forEach(prompt::print);
      try (TicketPrinter tickets = new TicketPrinter(port, news)) {
        TicketDispatcher printing = new TicketDispatcher(tickets, ticket, news);
        return new KitchenConsole(api, prompt, screen, restaurant.id(), Optional.of(printing))
            .run();
      }
    }

    private Paper paper() {
      return switch (paper == null ? "80" : paper) {
        case "58", "58mm" -> Paper.MM_58;
        case "80", "80mm" -> Paper.MM_80;
        default -> throw new UsageException("--paper must be 58 or 80");
      };
    }

    private PrinterPort port() {
      try {
        return PrinterPort.of(printer);
      } catch (IllegalArgumentException e) {
        throw new UsageException(e.getMessage());
      }
    }

    @Override
    String inScripts() {
      return "grapevine inbox RESTAURANT and grapevine accept ORDER";
    }
  }

  @Command(
      name = "inbox",
      description = "List your restaurant's orders, newest first.",
      footer = {
        "  grapevine inbox RESTAURANT",
        "  grapevine inbox RESTAURANT --all --limit 50",
        "  grapevine inbox RESTAURANT --later",
        "  grapevine inbox RESTAURANT --find \"KD 471\""
      })
  static final class InboxCommand extends ListCommand {
    @Mixin private RestaurantArgument restaurant;

    @Option(names = "--all", description = "Include finished orders.")
    private boolean all;

    @Option(names = "--later", description = "Only orders for later, the next one first.")
    private boolean later;

    @Option(
        names = "--find",
        paramLabel = "TEXT",
        description = "Only orders with this number, name, phone or dish, also finished ones.")
    private String find;

    @Override
    Answer list(Connection api, PageOptions page) {
      if (find != null) {
        Request search = Request.get("/v1/restaurants/{id}/orders/search", restaurant.id());
        return api.send(Requests.page(search.withParameter("q", find), null, page.cursor()));
      }
      if (all && later) {
        throw new UsageException("give --all or --later, not both");
      }
      String status = later ? "later" : "open";
      return api.send(page.of(Requests.inbox(restaurant.id(), all ? "all" : status)));
    }

    @Override
    String emptyText() {
      if (find != null) {
        return "No such order among these.";
      }
      return all ? "No orders yet." : "No open orders.";
    }
  }

  @Command(
      name = "shorten",
      description = "Take dishes off an accepted order because they have run out.",
      footer = {
        "  grapevine shorten ORDER 2=0",
        "  grapevine shorten ORDER 1=1 3=0 --reason \"the last one\"",
        "",
        "2=0 means: nothing is left of the second dish. The customer may cancel."
      })
  static final class ShortenCommand extends WriteCommand {
    @Mixin private OrderArgument order;

    @Parameters(
        index = "1..*",
        arity = "1..*",
        paramLabel = "LINE=LEFT",
        description = "A line of the order, from 1, and how many are left.")
    private Map<Integer, Integer> left;

    @Option(names = "--reason", paramLabel = "TEXT", description = "The customer sees it.")
    private String reason;

    @Override
    void check() {
      if (left.keySet().stream().anyMatch(line -> line < 1)) {
        throw new UsageException("the first line is 1, as in 1=0");
      }
    }

    @Override
    Request request() {
      return Requests.shorten(order.id(), left, reason);
    }

    @Override
    List<String> show(Screen screen, Answer answer) {
      return OrderText.lines(screen, answer.as(Order.class));
    }
  }

  @Command(
      name = "takings",
      description = "Add up your restaurant's completed orders. A day ends at 04:00 in London.",
      footer = {
        "  grapevine takings RESTAURANT",
        "  grapevine takings RESTAURANT --from 2026-12-01 --to 2026-12-31 --orders december.csv"
      })
  static final class TakingsCommand extends RequestCommand {
    @Mixin private RestaurantArgument restaurant;

    @Option(names = "--from", paramLabel = "DATE", description = "The first day. Default: today.")
    private String from;

    @Option(names = "--to", paramLabel = "DATE", description = "The last day. Default: the first.")
    private String to;

    @Option(
        names = "--orders",
        paramLabel = "FILE",
        description = "Also write the orders of these days into a new CSV file.")
    private Path file;

    @Override
    Answer ask(Connection api) {
      if (file != null) {
        save(api.download(ofDays("/v1/restaurants/{id}/orders/export")));
      }
      return api.send(ofDays("/v1/restaurants/{id}/takings"));
    }

    private Request ofDays(String path) {
      return Request.get(path, restaurant.id())
          .withOptionalParameter("from", from)
          .withOptionalParameter("to", to);
    }

    private void save(byte[] orders) {
      try {
        Files.write(file, orders, StandardOpenOption.WRITE, StandardOpenOption.CREATE_NEW);
      } catch (IOException e) {
        throw new UsageException(
            "cannot write " + file + ": choose a file that does not exist yet");
      }
    }

    @Override
    List<String> show(Screen screen, Answer answer) {
      List<String> lines = new ArrayList<>(TakingsText.lines(screen, answer));
      if (file != null) {
        lines.add(screen.good("Wrote the orders to " + file + "."));
      }
      return lines;
    }
  }
}
