package grapevine.client.command;

import grapevine.api.GrapevineException;
import grapevine.api.Request;
import grapevine.client.json.ApiResponse;
import grapevine.client.json.JsonCodec;
import grapevine.client.json.SessionUser;
import grapevine.client.request.Connection;
import grapevine.client.request.Requests;
import grapevine.client.text.AccountText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands for accounts, logins and registered names. */
final class AccountCommand {
  private static final ApiResponse NOT_LOGGED_IN = new ApiResponse("{\"loggedOut\":false}", false);

  private record Ownership(SessionUser.Account owner) {}

  private AccountCommand() {}

  @Command(
      name = "account",
      description = "Manage accounts, passwords and owners, or see and erase personal data.",
      footer = {
        "  grapevine account create ann",
        "  grapevine account create boss --role operator --cluster-key data/cluster.key",
        "  grapevine login ann"
      })
  static void account(@Mixin CommandContext user) {
    user.askForSubcommand(
        "choose create, list, delete, own, password, logout-others, keep-email, export, erase or erasure, as in: grapevine account create ann");
  }

  @Command(
      name = "create",
      description = "Create an account; it keeps the orders you placed as a guest.",
      footer = {
        "  grapevine account create \"Ada King\"",
        "  grapevine account create bob --role courier --password-file bob.txt",
        "  grapevine account create vine --role restaurant --cluster-key data/cluster.key",
        "",
        "Names are unique, ignoring case. Only operators can",
        "create the accounts with the roles restaurant and operator."
      })
  static void create(
      @Parameters(index = "0", paramLabel = "NAME", description = "2 to 60 letters and digits.")
          String name,
      @Option(
              names = "--role",
              paramLabel = "ROLE",
              description = "customer, courier, restaurant or operator (default: customer).")
          String role,
      @Mixin PasswordOptions password,
      @Mixin OptionalClusterKeyOption operator,
      @Mixin ApiWriteMixin call) {
    if (role != null && !role.matches("customer|courier|restaurant|operator")) {
      throw new UsageException("--role must be customer, courier, restaurant or operator");
    }
    call.run(
        api -> {
          String key = call.announceKey();
          // The cluster's key is read first, so that nobody types a password in vain.
          UnaryOperator<Request> asOperator = operator.read();
          String upperRole = role == null ? null : role.toUpperCase(Locale.ROOT);
          Request request =
              Requests.createAccount(name, password.read(call.terminal(), true), upperRole);
          return api.send(asOperator.apply(request).withKey(key));
        },
        (screen, answer) -> {
          String created = answer.as(SessionUser.Account.class).name();
          return List.of(
              screen.good("Created: " + created),
              "Log in with: grapevine login \"" + created + "\"");
        });
  }

  @Command(
      name = "list",
      description = "List accounts (operators only).",
      footer = {
        "  grapevine account list",
        "  grapevine account list 'a*' --cluster-key data/cluster.key --json"
      })
  static void list(
      @Parameters(
              index = "0",
              arity = "0..1",
              paramLabel = "PATTERN",
              description = "A name; * matches any characters, ? matches one.")
          String pattern,
      @Mixin PageOptions page,
      @Mixin OptionalClusterKeyOption operator,
      @Mixin ApiCallMixin call) {
    Request request =
        operator.authorise(
            page.of(Request.get("/v1/accounts").withOptionalParameter("name", pattern)));
    call.read(
        request,
        (screen, answer) -> AccountText.list(screen, answer.asPageOf(SessionUser.Account.class)));
  }

  @Command(
      name = "delete",
      description = "Delete your account; operators can delete any account.",
      footerHeading = "%nExample:%n",
      footer = {
        "  grapevine account delete ann",
        "",
        "Nobody can log in to the account or reuse its name. Its orders and other data",
        "stay. To remove those too, use: grapevine account erase"
      })
  static void delete(
      @Parameters(index = "0", paramLabel = "NAME", description = "The account's name.")
          String name,
      @Mixin OptionalClusterKeyOption operator,
      @Mixin ApiWriteMixin call) {
    Request request = operator.authorise(Request.delete("/v1/accounts/{name}", name));
    call.confirm(request, answer -> "Deleted: " + answer.as(SessionUser.Account.class).name());
  }

  @Command(
      name = "own",
      description = "Set the owner of a restaurant (operators only).",
      footer = {
        "  grapevine account own RESTAURANT vine",
        "  grapevine account own RESTAURANT --nobody"
      })
  static void own(
      @Mixin RestaurantArgument restaurant,
      @Parameters(
              index = "1",
              arity = "0..1",
              paramLabel = "NAME",
              description = "The new owner: an account with the restaurant role.")
          String name,
      @Option(names = "--nobody", description = "Remove the owner.") boolean nobody,
      @Mixin OptionalClusterKeyOption operator,
      @Mixin ApiWriteMixin call) {
    if ((name == null) != nobody) {
      throw new UsageException("give either NAME or --nobody");
    }
    Request request =
        operator.authorise(
            Requests.changeSetting(restaurant.id(), "owner", JsonCodec.write("account", name)));
    call.confirm(
        request,
        answer ->
            name == null
                ? "This restaurant no longer has an owner."
                : "Owner: " + answer.as(Ownership.class).owner().name());
  }

  @Command(
      name = "login",
      description = "Log in until you log out or the session expires, and show unread messages.",
      footer = {
        "  grapevine login ann",
        "  grapevine login ann --password-file ann.txt --code 123456"
      })
  static void login(
      @Parameters(
              index = "0",
              paramLabel = "NAME",
              description = "The account's name or confirmed email address.")
          String name,
      @Mixin PasswordOptions password,
      @Mixin CodeOption code,
      @Mixin ApiCallMixin call) {
    call.runAndAskMore(
        api -> api.logIn(name, password.read(call.terminal(), false), code.given()),
        api ->
            (screen, answer) -> {
              List<String> lines = new ArrayList<>(AccountText.identity(screen, answer));
              lines.addAll(Inbox.waiting(api, screen));
              return lines;
            });
  }

  @Command(
      name = "logout",
      description = "Log out; you continue as the guest you were before.",
      footerHeading = "%nExample:%n",
      footer = {"  grapevine logout"})
  static void logout(@Mixin ApiCallMixin call) {
    call.run(
        AccountCommand::logOutIfLoggedIn,
        (screen, answer) ->
            List.of(
                answer.equals(NOT_LOGGED_IN)
                    ? "You were not logged in."
                    : screen.good("Logged out.")));
  }

  private static ApiResponse logOutIfLoggedIn(Connection api) {
    try {
      return api.isLoggedIn() ? api.logOut() : NOT_LOGGED_IN;
    } catch (GrapevineException e) {
      // The library forgets a login that the cluster refuses, such as one that has expired.
      if (api.isLoggedIn()) {
        throw e;
      }
      return NOT_LOGGED_IN;
    }
  }

  @Command(
      name = "whoami",
      description = "Show who you are logged in as.",
      footer = {"  grapevine whoami", "  grapevine whoami --json"})
  static void whoami(@Mixin ApiCallMixin call) {
    call.read(Request.get("/v1/sessions"), AccountText::identity);
  }

  @Command(
      name = "name",
      description = "Register a unique name for an account or a restaurant.",
      footer = {
        "  grapevine name account \"Ada King\"",
        "  grapevine name restaurant \"The Vine\" --json",
        "",
        "Names are compared without regard to case."
      })
  static void name(
      @Parameters(index = "0", paramLabel = "KIND", description = "account or restaurant.")
          String kind,
      @Parameters(index = "1", paramLabel = "NAME", description = "2 to 60 letters and digits.")
          String name,
      @Mixin ApiWriteMixin call) {
    if (!kind.equals("account") && !kind.equals("restaurant")) {
      throw new UsageException("KIND must be account or restaurant");
    }
    record Name(String name) {}
    call.confirm(
        Requests.registerName(kind.toUpperCase(Locale.ROOT), name),
        answer -> "Yours: " + answer.as(Name.class).name());
  }
}
