package grapevine.client.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.HostPort;
import grapevine.common.link.LinkMessage;
import grapevine.frontend.cluster.NetworkReplicaLinks;
import grapevine.frontend.cluster.ReplicaLinks;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** R19: the events that a front end gets about its links. */
class LinkedReplicasTest {
  @TempDir Path folder;

  /** Otherwise the end of the old link would look like the end of the new one. */
  @Test
  void the_old_link_of_a_moved_replica_manager_closes_before_the_new_one_opens() throws Exception {
    Events events = new Events();
    try (RunningCluster cluster = new RunningCluster(folder, 2, 0);
        NetworkReplicaLinks links =
            new NetworkReplicaLinks("fe1", Map.of(), RunningCluster.KEY, Optional.empty())) {
      links.start(events);
      links.follow(Map.of("rm4", addressOf(cluster.replica("rm1"))));
      assertThat(events.next()).isEqualTo("rm4 opened");
      for (String next : List.of("rm2", "rm1", "rm2")) {
        links.follow(Map.of("rm4", addressOf(cluster.replica(next))));
        assertThat(events.next()).isEqualTo("rm4 closed");
        assertThat(events.next()).isEqualTo("rm4 opened");
      }
    }
  }

  private static HostPort addressOf(String url) {
    URI parsed = URI.create(url);
    return new HostPort(parsed.getHost(), parsed.getPort());
  }

  private static final class Events implements ReplicaLinks.Listener {
    private final BlockingQueue<String> queue = new LinkedBlockingQueue<>();

    String next() throws InterruptedException {
      return queue.poll(Polling.PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    @Override
    public void opened(String replica) {
      queue.add(replica + " opened");
    }

    @Override
    public void closed(String replica) {
      queue.add(replica + " closed");
    }

    @Override
    public void received(String replica, List<LinkMessage> messages) {}
  }
}
