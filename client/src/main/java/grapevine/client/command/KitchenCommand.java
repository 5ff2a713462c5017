package grapevine.client.command;

import grapevine.client.desk.KitchenDesk;
import grapevine.client.desk.Printing;
import grapevine.client.dialogue.Prompt;
import grapevine.client.request.Connection;
import grapevine.client.request.ExitCode;
import grapevine.client.text.Screen;
import grapevine.client.ticket.Paper;
import grapevine.client.ticket.PrinterPort;
import grapevine.client.ticket.Ticket;
import grapevine.client.ticket.TicketPrinter;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code grapevine kitchen}: shows a restaurant's orders live, and lets the kitchen move them. */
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
final class KitchenCommand extends DialogueCommand {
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
      return new KitchenDesk(api, prompt, screen, restaurant.id(), Optional.empty()).run();
    }
    Ticket ticket = new Ticket(paper());
    PrinterPort port = port();
    screen.paragraph("Tickets go to " + port.name() + ".");
    Consumer<String> news = text -> screen.wrap(text).forEach(prompt::print);
    try (TicketPrinter tickets = new TicketPrinter(port, news)) {
      Printing printing = new Printing(tickets, ticket, news);
      return new KitchenDesk(api, prompt, screen, restaurant.id(), Optional.of(printing)).run();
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
