package grapevine.client.command;

import grapevine.api.Request;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options with which the command {@code takings} also writes CSV files. */
final class TakingsFileOptions {
  private static final String RESTAURANT = "/v1/restaurants/{id}";

  @Option(
      names = "--orders",
      paramLabel = "FILE",
      description = "Also write the orders in the report into a new CSV file.")
  private Path orders;

  @Option(
      names = "--days",
      paramLabel = "FILE",
      description = "Also write gross, net and VAT for each day and rate.")
  private Path days;

  @Option(
      names = "--ledger",
      paramLabel = "FILE",
      description = "Also write every sale, payment and refund.")
  private Path ledger;

  @Option(
      names = "--xero",
      paramLabel = "FILE",
      description = "Also write one sales invoice a day for Xero. Import it as tax inclusive.")
  private Path xero;

  @Option(
      names = "--quickbooks",
      paramLabel = "FILE",
      description = "Also write one journal entry a day for QuickBooks.")
  private Path quickBooks;

  @Option(
      names = "--with",
      paramLabel = "NAME=VALUE",
      description =
          "An account or tax rate in Xero or QuickBooks. An error lists those that are missing.")
  private List<String> accounts = new ArrayList<>();

  /** A file to download. */
  record Export(String contents, Path file, Request request) {
    void save(byte[] bytes) {
      try {
        Files.write(file, bytes, StandardOpenOption.WRITE, StandardOpenOption.CREATE_NEW);
      } catch (IOException e) {
        throw new UsageException(
            "cannot write " + file + ": choose a file that does not exist yet");
      }
    }
  }

  /**
   * The files that need accounts come first, so that a missing account leaves no file behind.
   *
   * @param ofDays makes the request for a path
   */
  List<Export> exports(Function<String, Request> ofDays) {
    if (xero != null && quickBooks != null) {
      throw new UsageException("give --xero or --quickbooks, not both");
    }
    if (xero == null && quickBooks == null && !accounts.isEmpty()) {
      throw new UsageException("--with needs --xero or --quickbooks");
    }
    return Stream.of(
            new Export("invoices", xero, withAccounts(ofDays.apply(RESTAURANT + "/takings/xero"))),
            new Export(
                "journal entries",
                quickBooks,
                withAccounts(ofDays.apply(RESTAURANT + "/takings/quickbooks"))),
            new Export("orders", orders, ofDays.apply(RESTAURANT + "/orders/export")),
            new Export("ledger entries", ledger, ofDays.apply(RESTAURANT + "/ledger/export")),
            new Export("days", days, ofDays.apply(RESTAURANT + "/takings/export")))
        .filter(export -> export.file != null)
        .toList();
  }

  private Request withAccounts(Request plain) {
    Request request = plain;
    for (String account : accounts) {
      String[] parts = account.split("=", 2);
      if (parts.length < 2) {
        throw new UsageException("--with needs a name and a value, as in tipsAccount=825");
      }
      request = request.withParameter(parts[0].strip(), parts[1]);
    }
    return request;
  }
}
