package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.dialogue.LineSource;
import grapevine.client.dialogue.Question;
import grapevine.client.json.ApiResponse;
import grapevine.client.json.JsonCodec;
import grapevine.client.json.SessionUser;
import grapevine.client.text.ErasureText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that export and erase a person's data. */
final class PersonalDataCommands {
  private static final String CONFIRMATION = "erase";

  /** The body of an erasure request. It is empty for a guest. */
  private record ErasureRequest(
      String password, String code, String account, List<String> orderIds, Boolean wholeCustomer) {}

  private PersonalDataCommands() {}

  @Command(
      name = "export",
      description = "Export your personal data as JSON. This also works for guests.",
      footer = {
        "  grapevine account export my-data.json",
        "  grapevine account export --account ann --cluster-key data/cluster.key",
        "",
        "The page /privacy shows the same data in readable form."
      })
  static void export(
      @Parameters(
              index = "0",
              arity = "0..1",
              paramLabel = "FILE",
              description = "A new file, which only you can read. Default: standard output.")
          Path file,
      @Option(names = "--account", paramLabel = "NAME", description = "Operators: this account.")
          String account,
      @Option(
              names = "--order",
              paramLabel = "ORDER",
              description = "Export the data of this order's customer (operators only).")
          String order,
      @Mixin OptionalClusterKeyOption operator,
      @Mixin ApiCallMixin call) {
    if (account != null && order != null) {
      throw new UsageException("give either --account or --order");
    }
    Request request =
        operator.authorise(
            Request.get("/v1/personal-data")
                .withOptionalParameter("account", given("--account", account))
                .withOptionalParameter("order", given("--order", order)));
    call.run(
        api -> {
          byte[] data = api.download(request);
          if (file != null) {
            save(file, data);
          }
          return new ApiResponse(new String(data, StandardCharsets.UTF_8), false);
        },
        (screen, answer) ->
            List.of(file == null ? answer.json() : screen.good("Wrote the data to " + file + ".")));
  }

  @Command(
      name = "erase",
      description = "Erase your personal data, and your account if you have one.",
      footer = {
        "  grapevine account erase",
        "  grapevine account erase --account ann --yes --cluster-key data/cluster.key",
        "  grapevine account erase --order ORDER --whole-customer",
        "",
        "Open orders finish first. Dishes, amounts and VAT are kept. If you erase your",
        "own data, your input history on this computer is deleted too, and finally",
        "your session. The exit code is 8 if the erasure is not complete yet."
      })
  static int erase(
      @Option(names = "--account", paramLabel = "NAME", description = "Operators: this account.")
          String account,
      @Option(
              names = "--order",
              paramLabel = "ORDER",
              description = "Erase this order's personal data (operators only); repeatable.")
          List<String> orders,
      @Option(
              names = "--whole-customer",
              description =
                  "With --order: erase all of the customer's data, including any account.")
          boolean isWhole,
      @Option(names = "--yes", description = "Do not ask for confirmation.") boolean isSure,
      @Mixin ErasurePoller wait,
      @Mixin PasswordOptions password,
      @Mixin CodeOption code,
      @Mixin OptionalClusterKeyOption operator,
      @Mixin ApiWriteMixin call) {
    if (given("--account", account) != null && orders != null) {
      throw new UsageException("give either --account or --order");
    }
    if (isWhole && orders == null) {
      throw new UsageException("--whole-customer needs --order");
    }
    boolean isOwn = account == null && orders == null;
    if (isOwn && operator.isGiven()) {
      throw new UsageException("with --cluster-key, say whom to erase: --account or --order");
    }
    UnaryOperator<Request> asOperator = operator.read();
    UserTerminal terminal = call.terminal();
    return wait.show(
        call,
        isOwn,
        api -> {
          SessionUser.Account me =
              isOwn ? api.send(Request.get("/v1/sessions")).as(SessionUser.class).account() : null;
          if (!isSure) {
            confirm(terminal, isOwn ? own(me) : anothers(account, orders, isWhole));
          }
          // A password without a login is refused, so a lost login does not erase the guest
          // instead.
          boolean hasPassword = me != null || (isOwn && password.hasFile());
          String secret = hasPassword ? password.read(terminal, false) : null;
          Boolean whole = orders == null ? null : isWhole;
          Request request =
              asOperator.apply(Request.post("/v1/erasures")).withKey(call.announceKey());
          return api.sendWithCode(
              code.given(),
              next ->
                  request.withJson(
                      JsonCodec.write(new ErasureRequest(secret, next, account, orders, whole))));
        });
  }

  @Command(
      name = "erasure",
      description = "Show the progress of an erasure. No login is needed.",
      footer = {
        "  grapevine account erasure ID",
        "  grapevine account erasure ID --wait 0 --json",
        "",
        "The exit code is 8 if the erasure is not complete yet."
      })
  static int erasure(
      @Parameters(
              index = "0",
              paramLabel = "ID",
              description = "The erasure id that 'grapevine account erase' printed.")
          String id,
      @Option(
              names = "--forget",
              description =
                  "For your own erasure: delete your input history, and your session when it completes.")
          boolean isOwn,
      @Mixin ErasurePoller wait,
      @Mixin ApiCallMixin call) {
    return wait.show(call, isOwn, api -> api.send(ErasurePoller.look(id)));
  }

  /** An empty value, as from a variable that is not set, must not come to mean the caller. */
  private static String given(String option, String value) {
    if (value != null && value.isBlank()) {
      throw new UsageException(option + " is empty");
    }
    return value;
  }

  private static String own(SessionUser.Account me) {
    return me == null
        ? "your data as a guest on this computer (to erase an account, log in first)"
        : "the account " + me.name() + " and its data";
  }

  private static String anothers(String account, List<String> orders, boolean isWhole) {
    if (account != null) {
      return "the account " + account + " and its data";
    }
    return (isWhole ? "all data of the customers of " : "the personal data of ")
        + String.join(", ", orders);
  }

  private static void confirm(UserTerminal terminal, String whose) {
    ErasureText.warning(whose).forEach(terminal.screen()::notice);
    String question = "To confirm, type " + CONFIRMATION + ": ";
    LineSource input = terminal.questions().get();
    if (!input.isEditor()) {
      terminal.screen().notice(question.strip());
    }
    String answer = input.next(Question.personal(question, "")).orElse("");
    if (!answer.strip().equalsIgnoreCase(CONFIRMATION)) {
      throw new UsageException("nothing was erased: type " + CONFIRMATION + ", or give --yes");
    }
  }

  private static void save(Path file, byte[] data) {
    try {
      Files.createFile(
          file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
      Files.write(file, data);
    } catch (FileAlreadyExistsException e) {
      throw new UsageException(file + " already exists: choose another FILE");
    } catch (IOException e) {
      throw new UsageException("cannot write " + file + ": " + e.getMessage());
    }
  }
}
