package grapevine.client.command;

import grapevine.client.admin.ReplicaAdmin;
import grapevine.client.json.Answer;
import grapevine.client.json.Members;
import grapevine.client.request.ExitCode;
import grapevine.client.text.MembersText;
import grapevine.client.text.ProvidersText;
import grapevine.client.text.Screen;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The subcommands of {@code grapevine cluster}, each of which calls one replica manager. */
@Command(
    sortOptions = false,
    exitCodeListHeading = "Exit codes:%n",
    exitCodeList = {
      "0:done",
      "2:wrong arguments",
      "3:there is no member with that name",
      "4:this is not the cluster's key",
      "5:not possible now; the message says what to do first",
      "6:no answer, no majority, or not finished in time: try again"
    })
abstract class MemberCommand extends BaseCommand {
  @Mixin private ReplicaOptions replica;
  @Mixin private JsonOption json;

  abstract Answer ask(ReplicaAdmin admin, ReplicaOptions options);

  abstract List<String> show(Screen screen, Answer answer);

  @Override
  public final Integer call() {
    Screen screen = screen();
    json.print(screen, () -> ask(replica.admin(), replica), answer -> show(screen, answer));
    return ExitCode.DONE.number();
  }

  @Command(
      name = "members",
      description = "Show the members that the replica managers have agreed on.",
      footerHeading = "%nExample:%n",
      footer =
          "  grapevine cluster members --url http://127.0.0.1:8180 --cluster-key data/cluster.key")
  static final class ListAll extends MemberCommand {
    @Override
    Answer ask(ReplicaAdmin admin, ReplicaOptions options) {
      return admin.members(options.url());
    }

    @Override
    List<String> show(Screen screen, Answer answer) {
      return MembersText.lines(screen, answer.as(Members.class));
    }
  }

  @Command(
      name = "providers",
      description = "Show the state of the external APIs, as one replica manager sees them.",
      footerHeading = "%nExample:%n",
      footer = "  grapevine providers --url http://127.0.0.1:8180 --cluster-key data/cluster.key")
  static final class Providers extends MemberCommand {
    @Override
    Answer ask(ReplicaAdmin admin, ReplicaOptions options) {
      return admin.providers(options.url());
    }

    @Override
    List<String> show(Screen screen, Answer answer) {
      return ProvidersText.lines(screen, answer);
    }
  }

  @Command(
      name = "retire",
      description = {
        "Remove a replica manager for good that is dead or cannot be restarted.",
        "A majority must agree. The others keep all the records that they have from it. If it is"
            + " started again, it joins as a new member and adds the records that only it had.",
        "A process that was invited is shut out, and its key does not count any more."
      },
      footerHeading = "%nExample:%n",
      footer = {
        "  grapevine cluster retire rm3 --url http://127.0.0.1:8180 \\",
        "    --cluster-key data/cluster.key"
      })
  static final class Retire extends MemberCommand {
    private record Retired(long cut) {}

    @Parameters(paramLabel = "NAME", description = "The replica manager to remove.")
    private String name;

    @Option(names = "--front-end", description = "NAME is a front end that was invited.")
    private boolean isFrontEnd;

    @Override
    Answer ask(ReplicaAdmin admin, ReplicaOptions options) {
      return admin.retire(options.url(), name, isFrontEnd);
    }

    @Override
    List<String> show(Screen screen, Answer answer) {
      if (isFrontEnd) {
        return List.of("Front end " + name + " is shut out; another invitation lets it in again");
      }
      return List.of(
          "Retired %s; the cluster keeps its records up to number %d"
              .formatted(name, answer.as(Retired.class).cut()));
    }
  }

  @Command(
      name = "leave",
      description = {
        "Remove a running replica manager from the cluster.",
        "It takes no more calls, waits until the others have all its data, and then stops with exit"
            + " code 0."
      },
      footerHeading = "%nExample:%n",
      footer = {
        "  grapevine cluster leave rm3 --url http://127.0.0.1:8180 \\",
        "    --cluster-key data/cluster.key"
      })
  static final class Leave extends MemberCommand {
    @Parameters(paramLabel = "NAME", description = "The replica manager to remove.")
    private String name;

    @Override
    Answer ask(ReplicaAdmin admin, ReplicaOptions options) {
      return admin.leave(options.urlOf(admin, name));
    }

    @Override
    List<String> show(Screen screen, Answer answer) {
      return List.of(name + " has handed over all its data and is stopping");
    }
  }

  @Command(
      name = "drain",
      description = "Stop sending calls to a replica manager; it stays an up-to-date member.",
      footerHeading = "%nExample:%n",
      footer = {
        "  grapevine cluster drain rm3 --url http://127.0.0.1:8180 \\",
        "    --cluster-key data/cluster.key"
      })
  static final class Drain extends MemberCommand {
    @Parameters(paramLabel = "NAME", description = "The replica manager to drain.")
    private String name;

    @Override
    Answer ask(ReplicaAdmin admin, ReplicaOptions options) {
      return admin.status(options.urlOf(admin, name), "OFFLINE");
    }

    @Override
    List<String> show(Screen screen, Answer answer) {
      return List.of(name + " takes no more calls; to undo this: grapevine cluster resume " + name);
    }
  }

  @Command(
      name = "resume",
      description = "Let a drained replica manager take calls again.",
      footerHeading = "%nExample:%n",
      footer = {
        "  grapevine cluster resume rm3 --url http://127.0.0.1:8180 \\",
        "    --cluster-key data/cluster.key"
      })
  static final class Resume extends MemberCommand {
    @Parameters(paramLabel = "NAME", description = "The drained replica manager.")
    private String name;

    @Override
    Answer ask(ReplicaAdmin admin, ReplicaOptions options) {
      return admin.status(options.urlOf(admin, name), "AUTO");
    }

    @Override
    List<String> show(Screen screen, Answer answer) {
      return List.of(name + " takes calls again");
    }
  }
}
