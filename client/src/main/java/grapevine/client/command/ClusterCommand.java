package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.json.JsonCodec;
import grapevine.client.text.ClusterText;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code grapevine cluster}: shows the cluster as a front end sees it, or changes its members. Each
 * subcommand in this class calls one replica manager.
 */
final class ClusterCommand {

  private record RetireResponse(long cut) {}

  private ClusterCommand() {}

  @Command(
      name = "cluster",
      description = "Show front ends and replica managers, or invite, drain or remove one.",
      footer = {
        "  grapevine cluster",
        "  grapevine cluster --json",
        "  grapevine cluster watch",
        "  grapevine cluster members --url http://127.0.0.1:8180 --cluster-key data/cluster.key",
        "  grapevine cluster add-machine",
        "To add a replica manager, start it with: grapevine replica --join URL"
      })
  static void cluster(@Mixin ClusterReadOptions options, @Mixin ApiCallMixin call) {
    call.read(call.apply(options).apply(Request.get("/v1/cluster")), ClusterText::lines);
  }

  @Command(
      name = "members",
      description = "Show the members that the replica managers have agreed on.",
      footerHeading = "%nExample:%n",
      footer =
          "  grapevine cluster members --url http://127.0.0.1:8180 --cluster-key data/cluster.key")
  static void members(@Mixin ReplicaCallOptions call) {
    call.run(admin -> admin.get(call.url(), "/members"), ClusterText::members);
  }

  @Command(
      name = "providers",
      description = "Show the state of the external APIs, as one replica manager sees them.",
      footerHeading = "%nExample:%n",
      footer = "  grapevine providers --url http://127.0.0.1:8180 --cluster-key data/cluster.key")
  static void providers(@Mixin ReplicaCallOptions call) {
    call.run(admin -> admin.get(call.url(), "/providers"), ClusterText::providers);
  }

  @Command(
      name = "retire",
      description = {
        "Permanently remove a replica manager that is dead or cannot be restarted.",
        "A majority of the members must agree. The other members keep all records that"
            + " they received from the retired one. If it is started again, it joins as a new"
            + " member and adds the records that only it had.",
        "If the process was invited, its key and its unused invitations are revoked."
      },
      footerHeading = "%nExample:%n",
      footer = {
        "  grapevine cluster retire rm3 --url http://127.0.0.1:8180 \\",
        "    --cluster-key data/cluster.key"
      })
  static void retire(
      @Mixin ReplicaCallOptions call,
      @Parameters(paramLabel = "NAME", description = "The replica manager to remove.") String name,
      @Option(names = "--front-end", description = "NAME is a front end that was invited.")
          boolean isFrontEnd,
      @Option(
              names = "--not-joined",
              description = "NAME is a replica manager that was invited and has not joined.")
          boolean isNotJoined) {
    record RetireRequest(String name, Boolean frontEnd, Boolean notJoined) {}
    String json =
        JsonCodec.write(
            new RetireRequest(
                call.memberName(name), isFrontEnd ? true : null, isNotJoined ? true : null));
    call.run(
        admin -> admin.send(call.url(), "POST", "/admin/retire", json),
        (screen, answer) -> {
          if (isFrontEnd) {
            return List.of(
                "Front end " + name + " is now blocked; it needs a new invitation to rejoin");
          }
          if (isNotJoined) {
            return List.of("Any invitation of replica manager " + name + " is now withdrawn");
          }
          return List.of(
              "Retired %s; the cluster keeps its records up to number %d"
                  .formatted(name, answer.as(RetireResponse.class).cut()));
        });
  }

  @Command(
      name = "leave",
      description = {
        "Remove a running replica manager from the cluster.",
        "The replica manager stops accepting calls, waits until the other members have"
            + " all its data, and then stops with exit code 0."
      },
      footerHeading = "%nExample:%n",
      footer = {
        "  grapevine cluster leave rm3 --url http://127.0.0.1:8180 \\",
        "    --cluster-key data/cluster.key"
      })
  static void leave(
      @Mixin ReplicaCallOptions call,
      @Parameters(paramLabel = "NAME", description = "The replica manager to remove.")
          String name) {
    call.run(
        admin -> admin.send(call.urlOf(admin, name), "POST", "/admin/leave", ""),
        (screen, answer) -> List.of(name + " has handed over all its data and is stopping"));
  }

  @Command(
      name = "drain",
      description = "Stop sending calls to a replica manager; it stays an up-to-date member.",
      footerHeading = "%nExample:%n",
      footer = {
        "  grapevine cluster drain rm3 --url http://127.0.0.1:8180 \\",
        "    --cluster-key data/cluster.key"
      })
  static void drain(
      @Mixin ReplicaCallOptions call,
      @Parameters(paramLabel = "NAME", description = "The replica manager to drain.") String name) {
    setStatus(
        call,
        name,
        "OFFLINE",
        "no longer accepts calls; to undo this: grapevine cluster resume " + name);
  }

  @Command(
      name = "resume",
      description = "Let a drained replica manager accept calls again.",
      footerHeading = "%nExample:%n",
      footer = {
        "  grapevine cluster resume rm3 --url http://127.0.0.1:8180 \\",
        "    --cluster-key data/cluster.key"
      })
  static void resume(
      @Mixin ReplicaCallOptions call,
      @Parameters(paramLabel = "NAME", description = "The drained replica manager to resume.")
          String name) {
    setStatus(call, name, "AUTO", "accepts calls again");
  }

  /** With AUTO, the replica manager sets its own. */
  private static void setStatus(
      ReplicaCallOptions call, String name, String status, String result) {
    String json = JsonCodec.write("status", status);
    call.run(
        admin -> admin.send(call.urlOf(admin, name), "PUT", "/admin/status", json),
        (screen, answer) -> List.of(name + " " + result));
  }
}
