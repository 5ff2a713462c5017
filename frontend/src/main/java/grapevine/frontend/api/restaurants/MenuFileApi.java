package grapevine.frontend.api.restaurants;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.common.region.CurrencyWords;
import grapevine.common.region.Language;
import grapevine.common.region.Phrase;
import grapevine.common.region.Region;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.IdempotencyKey;
import grapevine.frontend.api.PathIds;
import grapevine.frontend.api.WorkerPool;
import grapevine.frontend.api.restaurants.ImportedHours.Proposal;
import grapevine.frontend.http.ApiRequest;
import grapevine.frontend.http.Problem;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.QueryParameters;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.frontend.http.UploadMemory;
import grapevine.menus.CsvDialect;
import grapevine.menus.FileRejectionReason;
import grapevine.menus.ImportOverrides;
import grapevine.menus.ImportReport;
import grapevine.menus.ImportedDish;
import grapevine.menus.MenuExport;
import grapevine.menus.MenuFileReader;
import grapevine.menus.MenuImportResult;
import grapevine.menus.PriceUnit;
import grapevine.menus.SkippedRow;
import grapevine.menus.Spelling;
import grapevine.ordering.Bounds;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.accounts.Permission;
import grapevine.ordering.restaurants.MenuRates;
import grapevine.ordering.restaurants.RestaurantConfiguration;
import grapevine.ordering.restaurants.Vat;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Imports a restaurant's menu from a file, and exports it to a file. The menu is saved in one
 * update, so readers see all of it or none of it, and a retry does not apply it twice.
 */
final class MenuFileApi {

  /** Less than a second's work. */
  private static final int WAITING_MAX = 8;

  private final ClusterEndpointWrapper calls;
  private final WorkerPool reader;
  private final UploadMemory memory = new UploadMemory();

  MenuFileApi(ClusterEndpointWrapper calls) {
    this.calls = calls;
    this.reader = new WorkerPool("menu files", 1, WAITING_MAX, calls.clock()::nanos);
  }

  void addTo(Router router) {
    router
        .bindUpload(
            "importMenu",
            this::read,
            "dryRun",
            "prices",
            "replace",
            "keepWithdrawn",
            "noMoves",
            "plan",
            "sheet",
            "column",
            "encoding",
            "acceptHours")
        .bind("fetchGloriaFoodMenu", this::fetch)
        .bind("exportMenu", this::write, "format", "decimalComma");
  }

  record Imported(
      String restaurantId,
      @JsonUnwrapped MenuImport.Counts counts,
      ImportPlan plan,
      List<SkippedRow> left,
      ImportReport reading,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Proposal> proposedHours) {}

  /**
   * A file as it was understood, which is the answer to a dry run.
   *
   * @param proposedHours those that the owner has not accepted
   * @param plan null if the file is refused, or a dish is not valid
   * @param spellings empty unless the encoding was guessed
   */
  record Preview(
      @JsonUnwrapped MenuImportResult file,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Proposal> proposedHours,
      @JsonInclude(JsonInclude.Include.NON_NULL) ImportPlan plan,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Spelling> spellings) {}

  /**
   * The options of a menu import.
   *
   * @param shownPlan the id of the only plan that may be saved; null for any
   */
  private record ImportOptions(
      PriceUnit prices,
      MenuMerge.Choices choices,
      ImportOverrides corrections,
      List<String> acceptedHours,
      String shownPlan) {
    /** Stored request hashes depend on this text, so it must not change. */
    String asText() {
      String text = "Wanted[prices=" + prices + ", replaces=" + choices.replaces() + "]";
      text +=
          (choices.keepsWithdrawn() ? " keepWithdrawn" : "") + (choices.moves() ? "" : " noMoves");
      text = acceptedHours.isEmpty() ? text : text + " " + Json.text(acceptedHours);
      return corrections.equals(ImportOverrides.NONE) ? text : text + " " + corrections;
    }
  }

  private CompletableFuture<Reply> read(ApiRequest request) {
    QueryParameters parameters = request.parameters();

    ImportOptions wanted =
        new ImportOptions(
            prices(parameters),
            new MenuMerge.Choices(
                parameters.flag("replace"),
                parameters.flag("keepWithdrawn"),
                !parameters.flag("noMoves")),
            corrections(parameters),
            parameters.all("acceptHours"),
            parameters.text("plan").orElse(null));
    boolean isDryRun = parameters.flag("dryRun");
    IdempotencyKey key = isDryRun ? IdempotencyKey.ofOrFresh(request) : IdempotencyKey.of(request);
    return calls.answer(
        request,
        key,
        call ->
            kitchen(call, request)
                .thenCompose(
                    kitchen ->
                        withBody(
                            request,
                            kitchen.restaurantId(),
                            body -> answer(call, kitchen, body, wanted, isDryRun))));
  }

  /** Only somebody who may change the menu can make the front end hold a large file. */
  private CompletableFuture<Reply> withBody(
      ApiRequest request, String restaurantId, Function<byte[], CompletableFuture<Reply>> work) {
    request.giveUpPlace();
    long bytes = request.declaredBodyBytes().orElse(MenuFileReader.BYTES_MAX);
    if (bytes > MenuFileReader.BYTES_MAX) {
      throw ProblemCode.BODY_TOO_LARGE.refused(
          "The file is larger than 20 MB. Remove pictures and other sheets from it, or split it.");
    }
    return holding(
        restaurantId, bytes, () -> request.readBody(MenuFileReader.BYTES_MAX).thenCompose(work));
  }

  private CompletableFuture<Reply> holding(
      String restaurantId, long bytes, Supplier<CompletableFuture<Reply>> work) {
    if (!memory.hold(restaurantId, bytes)) {
      throw ProblemCode.OVERLOADED.refused();
    }
    return CompletableFuture.completedFuture(work)
        .thenCompose(Supplier::get)
        .whenComplete((reply, failure) -> memory.release(restaurantId, bytes));
  }

  /** Answers with the file, so that it has the same preview and import as any other. */
  private CompletableFuture<Reply> fetch(ApiRequest request) {
    return calls.answer(
        request,
        call ->
            kitchen(call, request)
                .thenCompose(
                    kitchen -> {
                      String key = call.body(GloriaFoodDownload.Request.class).checkedKey();
                      request.giveUpPlace();
                      return holding(
                          kitchen.restaurantId(),
                          MenuFileReader.BYTES_MAX,
                          () ->
                              GloriaFoodDownload.fetch(key)
                                  .thenApply(
                                      file -> Reply.of(200, "application/octet-stream", file)));
                    }));
  }

  private CompletableFuture<Reply> answer(
      ApiCallContext call,
      RestaurantConfiguration kitchen,
      byte[] body,
      ImportOptions wanted,
      boolean isDryRun) {
    return VatApi.rates(call, kitchen.restaurantId())
        .thenCompose(
            rates -> reader.run(() -> prepareAnswer(call, kitchen, rates, body, wanted, isDryRun)))
        .thenCompose(Supplier::get);
  }

  /** The work that grows with the file. What it returns only talks to the cluster. */
  private static Supplier<CompletableFuture<Reply>> prepareAnswer(
      ApiCallContext call,
      RestaurantConfiguration kitchen,
      MenuRates rates,
      byte[] body,
      ImportOptions wanted,
      boolean isDryRun) {
    Preview file = understood(call, body, wanted, kitchen, rates);
    if (!isDryRun) {
      return prepareSave(call, kitchen, rates, body, file, wanted);
    }
    Reply preview = Reply.json(200, withPlan(call, kitchen, rates, file, wanted));
    return () -> CompletableFuture.completedFuture(preview);
  }

  private static Preview understood(
      ApiCallContext call,
      byte[] body,
      ImportOptions wanted,
      RestaurantConfiguration kitchen,
      MenuRates rates) {
    Vat vat = rates.vat();
    Language language = call.request().language();
    MenuImportResult read =
        MenuFileReader.read(
            body, call.region(), wanted.prices, wanted.corrections, language, vat.added());
    List<Spelling> spellings =
        wanted.corrections.encoding() == null
            ? MenuFileReader.spellings(body, call.region())
            : List.of();
    if (read.refused() != null) {
      return new Preview(read, List.of(), null, spellings);
    }
    if (!spellings.isEmpty()) {
      read =
          read.withNote(
              language.text(
                  "The file does not name its encoding, so its accents were guessed: {{words}}. If they are wrong, save it as “CSV UTF-8”, and import it again.",
                  Map.of("words", String.join(", ", spellings.get(0).words()))));
    }
    read = VatImport.checked(read, vat, language);
    read = ImportedKitchenWords.checked(read, language);
    MenuImportResult file = ImportedHours.checked(read, language);
    List<Proposal> accepted = new ArrayList<>();
    for (String heading : wanted.acceptedHours) {
      accepted.add(
          ImportedHours.proposal(file.dishes(), heading)
              .orElseThrow(
                  () ->
                      QueryParameters.refusal(
                          "acceptHours must name a heading of the file that has hours in its name. A dry run lists them in proposedHours.")));
    }
    List<ImportedDish> dishes = ImportedHours.with(file.dishes(), accepted);
    return new Preview(
        file.with(dishes, List.of()), ImportedHours.proposed(dishes, kitchen), null, spellings);
  }

  /** The file with what saving it would do, or why it would be refused. */
  private static Preview withPlan(
      ApiCallContext call,
      RestaurantConfiguration kitchen,
      MenuRates rates,
      Preview preview,
      ImportOptions wanted) {
    MenuImportResult file = preview.file;
    if (file.refused() != null) {
      return preview;
    }
    try {
      MenuImport planned = new MenuImport(call, kitchen, rates, file, wanted.choices);
      return new Preview(
          planned.report(), preview.proposedHours, planned.checkedPlan(), preview.spellings);
    } catch (IllegalArgumentException invalid) {
      Language language = call.request().language();
      String warning =
          language.text(
              "The file cannot be saved, because a dish is not valid: {{reason}}.",
              Map.of("reason", Phrase.of(invalid).in(language)));
      return new Preview(
          file.with(file.dishes(), List.of(warning)),
          preview.proposedHours,
          null,
          preview.spellings);
    }
  }

  private static PriceUnit prices(QueryParameters parameters) {
    return switch (parameters.text("prices").orElse("")) {
      case "" -> PriceUnit.UNKNOWN;
      case "pounds", "major" -> PriceUnit.POUNDS;
      case "pence", "minor" -> PriceUnit.PENCE;
      default ->
          throw QueryParameters.refusal(
              "prices must be pounds or pence, or in any currency major or minor.");
    };
  }

  private static ImportOverrides corrections(QueryParameters parameters) {
    try {
      return ImportOverrides.of(parameters.text("sheet").orElse(null), parameters.all("column"))
          .withEncoding(parameters.text("encoding").orElse(null));
    } catch (IllegalArgumentException wrong) {
      throw QueryParameters.refusal(wrong.getMessage());
    }
  }

  private CompletableFuture<RestaurantConfiguration> kitchen(
      ApiCallContext call, ApiRequest request) {
    return RestaurantSettingsApi.kitchen(call, PathIds.restaurant(request), Permission.MANAGE);
  }

  private static Supplier<CompletableFuture<Reply>> prepareSave(
      ApiCallContext call,
      RestaurantConfiguration kitchen,
      MenuRates ratesBefore,
      byte[] body,
      Preview preview,
      ImportOptions wanted) {
    MenuImportResult file = preview.file;
    if (file.refused() != null) {
      throw refusal(file.refused(), call.region()).refused();
    }
    MenuImport planned;
    try {
      planned = new MenuImport(call, kitchen, ratesBefore, file, wanted.choices);
    } catch (IllegalArgumentException invalid) {
      throw refusal(
              "TOO_LARGE",
              Phrase.of("A dish is not valid: {{reason}}.", Map.of("reason", Phrase.of(invalid))))
          .refused();
    }
    Reply done =
        Reply.json(
            200,
            new Imported(
                kitchen.restaurantId(),
                planned.counts(),
                planned.plan(),
                file.left(),
                planned.report().reading(),
                preview.proposedHours));
    // The same file means something else with other parameters, so it is another request.
    Hash128 hash = DerivedIds.requestHash(call.request().path() + " " + wanted.asText(), body);
    Supplier<CompletableFuture<?>> save = planned.prepareSave(hash, wanted.shownPlan);
    return () -> save.get().thenApply(saved -> done);
  }

  static Problem refusal(String reason, Phrase detail) {
    return Problem.of(ProblemCode.MENU_FILE_REFUSED, detail::in).with("reason", reason);
  }

  /** The pages have their own words for these reasons. */
  private static Problem refusal(FileRejectionReason reason, Region region) {
    return refusal(reason.name(), Phrase.of(whatToDo(reason, region)));
  }

  private static String whatToDo(FileRejectionReason refusal, Region region) {
    CurrencyWords currency = CurrencyWords.of(region);
    return switch (refusal) {
      case PRICES_AMBIGUOUS ->
          "Are the prices in %s or in %s? Send the file again with prices=%s or prices=%s."
              .formatted(
                  currency.major(),
                  currency.minor(),
                  currency.majorChoice(),
                  currency.minorChoice());
      case NO_PRICE_COLUMN ->
          "The file has no prices that could be found. Add a column Price, or choose the column, like column=price=C.";
      case NAME_COLUMN_UNCLEAR ->
          "It is unclear which column has the names of the dishes. Choose the columns, like column=name=B and column=heading=A.";
      case PRICE_COLUMN_UNCLEAR ->
          "It is unclear which column has the prices. Choose the column, like column=price=C.";
      case NOT_A_MENU ->
          "No dishes were found in this file. Upload a table with the columns Name and Price, or choose the columns, like column=name=A.";
      case OTHER_CURRENCY ->
          "The prices are not in %1$s, and currencies are not converted. Write the prices in %1$s, with %2$s."
              .formatted(currency.major(), currency.sign());
      case PRICES_WITHOUT_TAX ->
          "The prices are marked as without tax. Write the prices that customers pay, or choose their column, like column=price=C.";
      case PRICES_WITH_TAX ->
          "The prices are marked as with tax, but this shop adds tax to its prices. Write the prices before tax, or choose their column, like column=price=C.";
      case NO_SUCH_SHEET -> "The file has no such sheet. A dry run lists its sheets.";
      case NO_SUCH_COLUMN ->
          "A column that you chose is not in the file, or was chosen twice. A dry run lists its columns.";
      case TOO_LARGE -> "The file is too large. Split it, or remove what is not part of the menu.";
      case TOO_MANY_DISHES -> "A menu can have at most " + Bounds.MENU_DISHES + " dishes.";
      case ENCODING_UNKNOWN ->
          "The character encoding of this file cannot be read. Save the file as UTF-8.";
    };
  }

  private CompletableFuture<Reply> write(ApiRequest request) {
    QueryParameters parameters = request.parameters();
    String format = parameters.text("format").orElse("csv");
    if (!List.of("csv", "json", "xlsx").contains(format)) {
      throw QueryParameters.refusal("format must be csv, json or xlsx.");
    }
    CsvDialect dialect = CsvDialect.of(parameters.flag("decimalComma"));
    return calls.answer(
        request,
        call -> {
          Region region = call.region();
          return kitchen(call, request)
              .thenCompose(kitchen -> reader.run(() -> file(kitchen, region, format, dialect)));
        });
  }

  private static Reply file(
      RestaurantConfiguration kitchen, Region region, String format, CsvDialect dialect) {
    List<ImportedDish> dishes = MenuToFile.dishes(kitchen);
    Reply file =
        switch (format) {
          case "csv" ->
              Reply.of(200, "text/csv; charset=utf-8", MenuExport.csv(dishes, region, dialect));
          case "json" -> Reply.of(200, "application/json", MenuExport.json(dishes, region));
          default ->
              Reply.of(
                  200,
                  "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
                  MenuExport.xlsx(dishes, region));
        };
    return file.with("Content-Disposition", "attachment; filename=\"menu." + format + "\"");
  }
}
