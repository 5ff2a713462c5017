package grapevine.client.endtoend;

import static grapevine.client.endtoend.DailyFigures.TIPS;
import static grapevine.client.endtoend.DailyFigures.UNRATED;
import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.frontend.fake.OnlinePayments;
import grapevine.frontend.fake.RunningFrontEnd;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * After a {@link MixedWeek}, the takings and every export agree to the penny, day by day, with the
 * receipts, the credit notes, the money at the door and the balance at the Stripe stand-in.
 */
@Tag("slow")
class WeekOfBooksTest {
  private static final int ORDERS = 500;
  private static final String SCRIPT = "../scripts/add-up-ledger.sh";
  private static final String WEEK =
      "?from="
          + MixedWeek.MONDAY.date()
          + "&to="
          + MixedWeek.MONDAY.plus(MixedWeek.DAYS - 1).date();

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd(OnlinePayments.ACCESS);

  @TempDir Path folder;
  @AutoClose private StripeShop stripe;
  private MixedWeek week;

  private record Run(int exitCode, String output) {}

  @Test
  void receipts_takings_exports_and_stripe_agree_to_the_penny() throws Exception {
    frontEnd.setClock(MixedWeek.MONDAY.startMillis());
    frontEnd.cluster().reportAllChanges();
    stripe = new StripeShop(frontEnd);
    week = new MixedWeek(frontEnd, stripe, Long.getLong("grapevine.week.seed", 2));

    week.trade(ORDERS);

    assertThat(week.happenings())
        .containsEntry("placed", ORDERS)
        .containsKeys(
            "voucher",
            "rejected",
            "shortened",
            "cancelled when ready",
            "cancelled later",
            "corrected",
            "refunded by amount",
            "refunded by line",
            "repaid at the door",
            "handed in");
    JsonNode takings = done(stripe.owner().get(week.path("/takings" + WEEK)));
    requireAgreement("takings", ofTakings(takings));
    requireAgreement("days", ofExport("/takings/export"));
    requireAgreement("entries", ofExport("/ledger/export"));
    requireAgreement("QuickBooks", ofQuickBooks());
    assertThat(ofXero().sold()).as("Xero").isEqualTo(week.books().sold());
    assertThat(takings.at("/ledger/cashInTillPence").asLong()).isEqualTo(week.tillPence());
    requireOrdersAgree(takings);
    requireReceiptsUnchanged();
    requireScriptAgrees();
  }

  private void requireAgreement(String source, DailyFigures figures) {
    assertThat(figures.sold()).as(source).containsExactlyEntriesOf(week.books().sold());
    assertThat(figures.paid()).as(source).containsExactlyEntriesOf(week.books().paid());
  }

  private static DailyFigures ofTakings(JsonNode takings) {
    DailyFigures figures = new DailyFigures();
    for (JsonNode day : takings.at("/ledger/days")) {
      String name = day.path("day").asText();
      figures.sell(name, day.path("totals"), 1);
      day.at("/totals/payments")
          .forEach(
              paid -> figures.pay(name, paid.path("way").asText(), paid.path("pence").asLong()));
    }
    return figures;
  }

  private DailyFigures ofExport(String file) throws IOException {
    DailyFigures figures = new DailyFigures();
    for (Map<String, String> row : rows(file, "")) {
      String rate =
          Map.of("UNRATED", UNRATED, "TIP", TIPS)
              .getOrDefault(row.get("Part"), row.get("VAT rate"));
      figures.sell(row.get("Day"), rate, pence(row.get("Gross")), pence(row.get("VAT")));
      figures.pay(row.get("Day"), row.get("Payment method"), pence(row.get("Paid")));
    }
    return figures;
  }

  private DailyFigures ofXero() throws IOException {
    Map<String, String> rates = Map.of("Zero Rated Income", "0", "No VAT", TIPS);
    DailyFigures figures = new DailyFigures();
    for (Map<String, String> row :
        rows("/takings/xero", "&taxRate=13.5%3D13.5&unratedTaxRate=unrated&tipsAccount=825")) {
      String rate =
          rates.getOrDefault(row.get("*TaxType"), row.get("*TaxType").replaceAll("%.*", ""));
      figures.sell(
          day(row.get("*InvoiceDate")),
          rate,
          pence(row.get("*UnitAmount")),
          pence(row.get("TaxAmount")));
    }
    return figures;
  }

  private DailyFigures ofQuickBooks() throws IOException {
    String accounts =
        "&salesAccount=sales&vatAccount=vat&tipsAccount=tips&cashAccount=CASH"
            + "&cardAccount=CARD_AT_DOOR&onlineAccount=ONLINE&outstandingAccount=outstanding";
    DailyFigures figures = new DailyFigures();
    Map<String, Long> balances = new TreeMap<>();
    for (Map<String, String> row : rows("/takings/quickbooks", accounts)) {
      String day = day(row.get("*JournalDate"));
      long credit = pence(row.get("*Credits")) - pence(row.get("*Debits"));
      String rate = row.get("Description").replaceAll("[^0-9.]", "");
      balances.merge(row.get("*JournalNo"), credit, Long::sum);
      switch (row.get("*AccountName")) {
        case "sales" -> figures.sell(day, rate.isEmpty() ? UNRATED : rate, credit, 0);
        case "vat" -> figures.sell(day, rate, credit, credit);
        case "tips" -> figures.sell(day, TIPS, credit, 0);
        case "outstanding" -> {}
        default -> figures.pay(day, row.get("*AccountName"), -credit);
      }
    }
    assertThat(balances.values()).hasSize(MixedWeek.DAYS).containsOnly(0L);
    return figures;
  }

  private void requireOrdersAgree(JsonNode takings) throws IOException {
    List<Map<String, String>> orders = rows("/orders/export", "");
    assertThat(orders).hasSize(ORDERS);
    long total = 0;
    for (Map<String, String> order : orders) {
      JsonNode now = done(stripe.owner().get("/v1/orders/" + order.get("Id")));
      long vat = now.path("vat").valueStream().mapToLong(it -> it.path("vatPence").asLong()).sum();
      assertThat(pence(order.get("VAT before refunds (\u00a3)"))).isEqualTo(vat);
      assertThat(order.get("Dishes")).doesNotContain("0 x");
      total += order.get("Status").equals("COMPLETED") ? pence(order.get("Total (\u00a3)")) : 0;
    }
    assertThat(total).isEqualTo(takings.path("totalPence").asLong());
  }

  private void requireReceiptsUnchanged() {
    week.receipts()
        .forEach(
            (id, given) -> {
              JsonNode now = done(stripe.owner().get("/v1/orders/" + id + "/receipt"));
              for (String field : List.of("lines", "totalPence", "vat")) {
                assertThat(now.path(field)).as("%s of %s", field, now).isEqualTo(given.path(field));
              }
            });
  }

  private void requireScriptAgrees() throws Exception {
    String export = stripe.owner().download(week.path("/ledger/export" + WEEK));
    String file = Files.writeString(folder.resolve("week.csv"), export).toString();

    Run run = script(file);

    System.out.println(week.happenings() + "\n" + run.output);
    assertThat(run.output.replaceAll(" +", " ").lines()).containsExactlyElementsOf(report());
    assertThat(run.exitCode).isZero();

    String wrongRate = export.replaceFirst(",RATED,20,", ",RATED,5,");
    Run wrong = script(Files.writeString(folder.resolve("wrong.csv"), wrongRate).toString());
    assertThat(wrong.output).contains("is due");
    assertThat(wrong.exitCode).isOne();
    assertThat(script(file, file).output).contains("is in two files");
  }

  /** What the script has to print, from the week's own books. */
  private List<String> report() {
    DailyFigures books = week.books();
    List<String> lines = new ArrayList<>(List.of("Sales " + week.sales(), "GBP Gross Net VAT"));
    for (String rate : List.of("20", "13.5", "5", "0")) {
      long gross = books.total("gross " + rate);
      long vat = books.total("vat " + rate);
      lines.add(line("At " + rate + "%", gross, gross - vat, vat));
    }
    lines.add(line("No stated rate", books.total("gross " + UNRATED)));
    lines.add(line("Tips", books.total("gross " + TIPS)));
    lines.add(line("Total", books.total("gross .*"), books.total("vat .*")));
    for (String method : List.of("CARD_AT_DOOR", "CASH", "ONLINE")) {
      lines.add(line("Paid " + method, books.total(method)));
    }
    lines.add(line("Outstanding", books.total("gross .*") - books.total("[A-Z_]+")));
    lines.add(line("Cash in the till", week.tillPence()));
    week.cashWithDrivers()
        .forEach((driver, pence) -> lines.add(line("Cash with " + driver, pence)));
    return lines;
  }

  private static String line(String label, long... amounts) {
    StringBuilder line = new StringBuilder(label);
    for (long pence : amounts) {
      line.append(' ').append(BigDecimal.valueOf(pence, 2));
    }
    return line.toString();
  }

  private static Run script(String... files) throws Exception {
    List<String> command = new ArrayList<>(List.of(SCRIPT));
    command.addAll(List.of(files));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Run(process.waitFor(), output);
  }

  private List<Map<String, String>> rows(String file, String parameters) throws IOException {
    return stripe.owner().rows(week.path(file + WEEK + parameters));
  }

  private static String day(String british) {
    return LocalDate.parse(british, DateTimeFormatter.ofPattern("dd/MM/yyyy", Locale.ROOT))
        .toString();
  }

  private static long pence(String pounds) {
    return pounds.isEmpty() ? 0 : new BigDecimal(pounds).movePointRight(2).longValueExact();
  }
}
