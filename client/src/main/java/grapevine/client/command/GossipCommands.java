package grapevine.client.command;

import grapevine.api.GrapevineException;
import grapevine.api.Request;
import grapevine.client.json.Cluster;
import grapevine.client.json.ClusterSteps;
import grapevine.client.json.JsonCodec;
import grapevine.client.request.Connection;
import grapevine.client.text.ClusterText;
import grapevine.client.text.GossipText;
import grapevine.client.text.Screen;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The commands that show gossip and slow it down. They use the API of the page /cluster. */
@NullMarked
final class GossipCommands {
  private static final Request CLUSTER = Request.get("/v1/cluster");
  private static final int DELAY_MILLIS_MAX = 10_000;

  private GossipCommands() {}

  @Command(
      name = "watch",
      description = {
        "Follow gossip, held-back queries and timestamps live, until Ctrl-C.",
        "The replica timestamp counts the records that a replica manager has logged, and the value"
            + " timestamp those that it has executed."
      },
      footer = {
        "  grapevine cluster watch",
        "  grapevine cluster watch --front-end http://127.0.0.1:8081"
      })
  static void watch(
      @Mixin ClusterReadOptions options,
      @Mixin ConnectionOptions connection,
      @Mixin CommandContext context) {
    UnaryOperator<Request> authorise = options.applyTo(connection, context.terminal());
    Screen screen = context.screen();
    GossipText gossip = new GossipText(ZoneId.systemDefault());
    List<String> shownTable = List.of();
    try (Connection api = connection.connectWithDiscovery(context.terminal())) {
      while (true) {
        // The steps come first, because a caller who may not see the cluster is refused there.
        gossip
            .linesOf(api.send(authorise.apply(GossipTrace.STEPS)).as(ClusterSteps.class))
            .forEach(screen::line);
        List<String> table =
            ClusterText.timestamps(screen, api.send(authorise.apply(CLUSTER)).as(Cluster.class));
        if (!table.equals(shownTable)) {
          screen.line("");
          table.forEach(screen::line);
          screen.line("");
          shownTable = table;
        }
        Thread.sleep(GossipTrace.POLL_PAUSE.toMillis());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (GrapevineException e) {
      // An interrupt makes the request that is under way fail, which says nothing about the
      // cluster.
      if (!Thread.currentThread().isInterrupted()) {
        throw e;
      }
    }
  }

  @Command(
      name = "slow",
      description = {
        "Delay the messages between replica managers, to see a query wait for gossip.",
        "This replaces all faults that were injected before. It needs launch.sh --playground, or"
            + " --chaos and an operator."
      },
      footer = {
        "  grapevine cluster slow 400",
        "  grapevine cluster slow 2000 rm1 rm3",
        "  grapevine cluster slow 0"
      })
  static void slow(
      @Parameters(
              index = "0",
              paramLabel = "MILLISECONDS",
              description = "The delay in each direction, up to 10000. 0 ends all delays.")
          int millis,
      @Parameters(
              index = "1..2",
              arity = "0..2",
              paramLabel = "NAME",
              description = "One replica manager for its links, two for one link. Default: all.")
          @Nullable List<String> names,
      @Mixin OptionalClusterKeyOption key,
      @Mixin ConnectionOptions connection,
      @Mixin CommandContext context) {
    if (millis < 0 || millis > DELAY_MILLIS_MAX) {
      throw new UsageException("MILLISECONDS must be from 0 to " + DELAY_MILLIS_MAX);
    }
    List<String> ends = names == null ? List.of() : names;
    UnaryOperator<Request> authorise = key.read();
    try (Connection api = connection.connect(context.terminal())) {
      List<String> members =
          api.send(CLUSTER).as(Cluster.class).replicaManagers().stream()
              .map(Cluster.Replica::name)
              .toList();
      if (!members.containsAll(ends) || ends.stream().distinct().count() < ends.size()) {
        throw new UsageException("name one or two of " + String.join(", ", members));
      }
      boolean hasReachedAll = true;
      for (String member : members) {
        String faults = JsonCodec.write("delayMillis", delaysAt(member, members, ends, millis));
        Request request = Request.put("/v1/cluster/replicas/{name}/chaos", member);
        hasReachedAll &=
            sendUnlessDown(
                api, authorise.apply(request.withJson(faults)), member, context.screen());
      }
      if (hasReachedAll) {
        summary(ends, millis).forEach(context.screen()::paragraph);
      }
    }
  }

  /** A replica manager delays both directions of a link, so only the link's first end is told. */
  private static Map<String, Integer> delaysAt(
      String member, List<String> members, List<String> ends, int millis) {
    Map<String, Integer> delays = new TreeMap<>();
    for (String peer : members.subList(members.indexOf(member) + 1, members.size())) {
      if (millis > 0 && List.of(member, peer).containsAll(ends)) {
        delays.put(peer, millis);
      }
    }
    return delays;
  }

  private static boolean sendUnlessDown(
      Connection api, Request request, String member, Screen screen) {
    try {
      api.send(request);
      return true;
    } catch (GrapevineException e) {
      if (e.status() == 401 || e.status() == 403) {
        throw e.withDetail(
            "Start the demo with ./launch.sh --playground. Elsewhere, this needs --chaos and an"
                + " operator's login or --cluster-key.");
      }
      if (e.code().equals("OUTCOME_UNKNOWN")) {
        throw e.withDetail(
            member
                + " did not answer in time, so some links may be as before. It is safe to repeat this command.");
      }
      if (!e.code().equals("NO_REPLICA_AVAILABLE")) {
        throw e;
      }
      screen.notice(
          member
              + " cannot be reached, so some links are as before. Repeat this command when it is back.");
      return false;
    }
  }

  private static List<String> summary(List<String> ends, int millis) {
    if (millis == 0) {
      return List.of("No link is slow now.");
    }
    String links =
        switch (ends.size()) {
          case 0 -> "between replica managers";
          case 1 -> "between " + ends.get(0) + " and its peers";
          default -> "between " + String.join(" and ", ends);
        };
    return List.of(
        "Messages %s now take %s ms.".formatted(links, millis),
        "To end this: grapevine cluster slow 0");
  }
}
