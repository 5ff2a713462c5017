package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.json.Answer;
import grapevine.client.json.Caller;
import grapevine.client.json.Codec;
import grapevine.client.request.Connection;
import grapevine.client.request.Requests;
import grapevine.client.text.AccountText;
import grapevine.client.text.Screen;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code grapevine account}: creates accounts, and lets operators manage them. */
@Command(
    name = "account",
    description = "Create, list or delete accounts, or set the owner of a restaurant.",
    subcommands = {
      AccountCommand.Create.class,
      AccountCommand.ListAll.class,
      AccountCommand.Delete.class,
      AccountCommand.Own.class
    },
    footer = {
      "  grapevine account create ann",
      "  grapevine account create boss --role operator --cluster-key data/cluster.key",
      "  grapevine login ann"
    })
final class AccountCommand extends BaseCommand {
  @Override
  public Integer call() {
    throw new UsageException(
        "choose create, list, delete or own, as in: grapevine account create ann");
  }

  @Command(
      name = "create",
      description = "Create an account; it keeps the orders you placed as a guest.",
      footer = {
        "  grapevine account create \"Ada King\"",
        "  grapevine account create bob --role courier --password-file bob.txt",
        "  grapevine account create vine --role restaurant --cluster-key data/cluster.key",
        "",
        "A name can be used once only, whether in upper or lower case. Operators",
        "create the accounts with the roles restaurant and operator."
      })
  static final class Create extends WriteCommand {
    @Parameters(index = "0", paramLabel = "NAME", description = "2 to 60 letters and digits.")
    private String name;

    @Option(
        names = "--role",
        paramLabel = "ROLE",
        description = "customer, courier, restaurant or operator (default: customer).")
    private String role;

    @Mixin private PasswordOptions password;
    @Mixin private OperatorOptions operator;

    @Override
    void check() {
      if (role != null && !role.matches("customer|courier|restaurant|operator")) {
        throw new UsageException("--role must be customer, courier, restaurant or operator");
      }
    }

    @Override
    Request request() { // The key is read first, so that nobody types a password in vain.
      UnaryOperator<Request> asOperator = operator.read();
      String upperRole = role == null ? null : role.toUpperCase(Locale.ROOT);
      return asOperator.apply(
          Requests.createAccount(name, password.read(terminal(), true), upperRole));
    }

    @Override
    List<String> show(Screen screen, Answer answer) {
      String created = answer.as(Caller.Account.class).name();
      return List.of(
          screen.good("Created: " + created), "Log in with: grapevine login \"" + created + "\"");
    }
  }

  @Command(
      name = "list",
      description = "List accounts (operators only).",
      footer = {
        "  grapevine account list",
        "  grapevine account list 'a*' --cluster-key data/cluster.key --json"
      })
  static final class ListAll extends RequestCommand {
    @Parameters(
        index = "0",
        arity = "0..1",
        paramLabel = "PATTERN",
        description = "A name; * matches any characters, ? matches one.")
    private String pattern;

    @Mixin private PageOptions page;
    @Mixin private OperatorOptions operator;

    @Override
    Answer ask(Connection api) {
      return api.send(
          operator.authorise(
              page.of(Request.get("/v1/accounts").withOptionalParameter("name", pattern))));
    }

    @Override
    List<String> show(Screen screen, Answer answer) {
      return AccountText.list(screen, answer.asPageOf(Caller.Account.class));
    }
  }

  @Command(
      name = "delete",
      description = "Delete your account; operators can delete any account.",
      footerHeading = "%nExample:%n",
      footer = {"  grapevine account delete ann", "", "Nobody can use its name again."})
  static final class Delete extends WriteCommand {
    @Parameters(index = "0", paramLabel = "NAME", description = "The account's name.")
    private String name;

    @Mixin private OperatorOptions operator;

    @Override
    Request request() {
      return operator.authorise(Request.delete("/v1/accounts/{name}", name));
    }

    @Override
    List<String> show(Screen screen, Answer answer) {
      return List.of(screen.good("Deleted: " + answer.as(Caller.Account.class).name()));
    }
  }

  @Command(
      name = "own",
      description = "Set the owner of a restaurant (operators only).",
      footer = {
        "  grapevine account own RESTAURANT vine",
        "  grapevine account own RESTAURANT --nobody"
      })
  static final class Own extends WriteCommand {
    private record Owned(Caller.Account owner) {}

    @Mixin private RestaurantArgument restaurant;

    @Parameters(
        index = "1",
        arity = "0..1",
        paramLabel = "NAME",
        description = "An account with the role restaurant.")
    private String name;

    @Option(names = "--nobody", description = "Remove the owner.")
    private boolean nobody;

    @Mixin private OperatorOptions operator;

    @Override
    void check() {
      if ((name == null) != nobody) {
        throw new UsageException("give either NAME or --nobody");
      }
    }

    @Override
    Request request() {
      return operator.authorise(
          Requests.changeSetting(restaurant.id(), "owner", Codec.write("account", name)));
    }

    @Override
    List<String> show(Screen screen, Answer answer) {
      return List.of(
          screen.good(
              name == null
                  ? "This restaurant has no owner any more."
                  : "Owner: " + answer.as(Owned.class).owner().name()));
    }
  }
}
