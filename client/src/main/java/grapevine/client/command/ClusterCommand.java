package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.json.Answer;
import grapevine.client.json.Cluster;
import grapevine.client.request.Connection;
import grapevine.client.text.ClusterText;
import grapevine.client.text.Screen;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code grapevine cluster}: shows the cluster as a front end sees it, or changes its members. */
@Command(
    name = "cluster",
    description = "Show front ends and replica managers, or invite, drain or remove one.",
    subcommands = {
      MemberCommand.ListAll.class,
      ClusterKeyCommands.InviteCommand.class,
      ClusterKeyCommands.AcceptCommand.class,
      MemberCommand.Providers.class,
      MemberCommand.Retire.class,
      MemberCommand.Leave.class,
      MemberCommand.Drain.class,
      MemberCommand.Resume.class
    },
    footer = {
      "  grapevine cluster",
      "  grapevine cluster --json",
      "  grapevine cluster members --url http://127.0.0.1:8180 --cluster-key data/cluster.key",
      "To add a replica manager, start it with: grapevine replica --join URL"
    })
final class ClusterCommand extends RequestCommand {
  @Override
  Answer ask(Connection api) {
    return api.send(Request.get("/v1/cluster"));
  }

  @Override
  List<String> show(Screen screen, Answer answer) {
    return ClusterText.lines(screen, answer.as(Cluster.class));
  }
}
