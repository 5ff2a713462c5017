package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.console.KitchenConsole;
import grapevine.client.console.ScheduledOrderNews;
import grapevine.client.console.TicketDispatcher;
import grapevine.client.request.Requests;
import grapevine.client.text.OrderText;
import grapevine.client.text.TakingsText;
import grapevine.client.ticket.CodePage;
import grapevine.client.ticket.PaperWidth;
import grapevine.client.ticket.PrinterPort;
import grapevine.client.ticket.TicketPrinter;
import grapevine.client.ticket.TicketRenderer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The commands for a kitchen's orders. Commands that only change an order's status are in {@link
 * OrderStatusCommands}.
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
  static int kitchen(
      @Mixin RestaurantArgument restaurant,
      @Option(
              names = "--print",
              paramLabel = "PRINTER",
              description =
                  "Print each accepted order on this thermal printer (ESC/POS): its device, its HOST:9100, or a file.")
          String printer,
      @Option(
              names = "--paper",
              paramLabel = "MM",
              description =
                  "The printer's paper width in mm: 58 (32 columns), or 80 (42 columns, the default).")
          String paper,
      @Option(
              names = "--code-page",
              paramLabel = "NAME",
              description =
                  "The printer's letters: 858 or 1252 (western), 852 (central European), 866 or 1251 (Cyrillic), 1253 (Greek), 1255 (Hebrew), 864 (Arabic), 874 (Thai), shift-jis, big5, gbk or euc-kr. The default depends on the country.")
          String codePage,
      @Mixin InteractiveCommandMixin dialogue) {
    return dialogue.talk(
        "grapevine inbox RESTAURANT and grapevine accept ORDER",
        (api, prompt, screen) -> {
          if (printer == null) {
            if (paper != null) {
              throw new UsageException("--paper needs --print");
            }
            if (codePage != null) {
              throw new UsageException("--code-page needs --print");
            }
            return new KitchenConsole(api, prompt, screen, restaurant.id(), Optional.empty()).run();
          }
          TicketRenderer ticket =
              new TicketRenderer(
                  paper(paper),
                  () -> screen.formats().region(),
                  Optional.ofNullable(codePage).map(KitchenCommands::codePage));
          PrinterPort port = UsageException.ifRefused(() -> PrinterPort.of(printer));
          screen.paragraph("Tickets go to " + port.name() + ".");
          Consumer<String> news = text -> screen.wrap(text).forEach(prompt::print);
          try (TicketPrinter tickets = new TicketPrinter(port, news)) {
            TicketDispatcher printing = new TicketDispatcher(tickets, ticket, news);
            return new KitchenConsole(api, prompt, screen, restaurant.id(), Optional.of(printing))
                .run();
          }
        });
  }

  private static CodePage codePage(String typed) {
    List<String> labels = Arrays.stream(CodePage.values()).map(CodePage::label).toList();
    return CodePage.find(typed)
        .orElseThrow(
            () -> new UsageException("--code-page must be one of " + String.join(", ", labels)));
  }

  private static PaperWidth paper(String paper) {
    return switch (paper == null ? "80" : paper) {
      case "58", "58mm" -> PaperWidth.MM_58;
      case "80", "80mm" -> PaperWidth.MM_80;
      default -> throw new UsageException("--paper must be 58 or 80");
    };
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
  static void inbox(
      @Mixin RestaurantArgument restaurant,
      @Option(names = "--all", description = "Include finished orders.") boolean all,
      @Option(names = "--later", description = "Only orders scheduled for later, earliest first.")
          boolean later,
      @Option(
              names = "--find",
              paramLabel = "TEXT",
              description = "Search open and finished orders by number, name, phone or dish.")
          String find,
      @Mixin PageOptions page,
      @Mixin ApiCallMixin call) {
    Request request;
    if (find != null) {
      Request search = Request.get("/v1/restaurants/{id}/orders/search", restaurant.id());
      request = Requests.page(search.withParameter("q", find), null, page.cursor());
    } else if (all && later) {
      throw new UsageException("give --all or --later, not both");
    } else {
      String status = later ? "later" : "open";
      request = page.of(Requests.inbox(restaurant.id(), all ? "all" : status));
    }
    String ifNone = all ? "No orders yet." : "No open orders.";
    String ifEmpty = find == null ? ifNone : "No matching orders.";
    boolean isOpenList = find == null && !all && !later && page.cursor() == null;
    call.runAndAskMore(
        api -> api.send(request),
        api ->
            (screen, answer) -> {
              List<String> lines = new ArrayList<>(OrderText.page(screen, answer, ifEmpty));
              if (isOpenList) {
                new ScheduledOrderNews()
                    .about(api.whole(Requests.inbox(restaurant.id(), "later")))
                    .ifPresent(
                        news -> lines.addAll(screen.wrap(news + " List them with --later.")));
              }
              return lines;
            });
  }

  @Command(
      name = "shorten",
      description = "Take dishes off an accepted order because they have run out.",
      footer = {
        "  grapevine shorten ORDER 2=0",
        "  grapevine shorten ORDER 1=1 3=0 --reason \"the last one\"",
        "",
        "2=0 removes the second dish completely. The customer may then cancel."
      })
  static int shorten(
      @Mixin OrderArgument order,
      @Parameters(
              index = "1..*",
              arity = "1..*",
              paramLabel = "LINE=LEFT",
              description = "An order line, counted from 1, and its new quantity.")
          Map<Integer, Integer> left,
      @Option(
              names = "--reason",
              paramLabel = "TEXT",
              description = "The reason; the customer sees it.")
          String reason,
      @Option(
              names = "--amendments",
              paramLabel = "N",
              description =
                  "The number of amendments that grapevine show has printed. Needed if two devices have added dishes at once.")
          Integer amendments,
      @Mixin ApiWriteMixin call) {
    if (left.keySet().stream().anyMatch(line -> line < 1)) {
      throw new UsageException("the first line is 1, as in 1=0");
    }
    return call.writeOrWait(
        Requests.shorten(order.id(), left, reason, amendments), OrderText::answered);
  }

  @Command(
      name = "takings",
      description = "Add up your restaurant's completed orders. A day ends at 04:00 local time.",
      footer = {
        "  grapevine takings RESTAURANT",
        "  grapevine takings RESTAURANT --from 2026-12-01 --to 2026-12-31 --orders december.csv",
        "  grapevine takings RESTAURANT --xero today.csv --with tipsAccount=825",
        "",
        "The files for Xero and QuickBooks have not been tried in those programs."
      })
  static void takings(
      @Mixin RestaurantArgument restaurant,
      @Option(
              names = "--from",
              paramLabel = "DATE",
              description = "The first day of the report. Default: today.")
          String from,
      @Option(
              names = "--to",
              paramLabel = "DATE",
              description = "The last day of the report. Default: the same as the first day.")
          String to,
      @Mixin TakingsFileOptions files,
      @Mixin ApiCallMixin call) {
    Function<String, Request> ofDays =
        path ->
            Request.get(path, restaurant.id())
                .withOptionalParameter("from", from)
                .withOptionalParameter("to", to);
    List<TakingsFileOptions.Export> exports = files.exports(ofDays);
    call.run(
        api -> {
          exports.forEach(export -> export.save(api.download(export.request())));
          return api.send(ofDays.apply("/v1/restaurants/{id}/takings"));
        },
        (screen, answer) -> {
          List<String> lines = new ArrayList<>(TakingsText.lines(screen, answer));
          for (TakingsFileOptions.Export export : exports) {
            lines.add(screen.good("Wrote the " + export.contents() + " to " + export.file() + "."));
          }
          return lines;
        });
  }
}
