package grapevine.client.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import grapevine.api.internal.RequestFailed;
import grapevine.database.ClusterRestore;
import grapevine.ordering.orders.OrderRequest;
import grapevine.protocol.MemberId;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster is restored from a backup that is older than what its clients have seen. */
class RestoreTest {
  private static final String PASSWORD = "correct horse";

  @TempDir Path folder;

  @Test
  void after_a_restore_orders_are_on_two_disks_and_nobody_is_locked_out() throws Exception {
    Customer guest = new Customer(folder.resolve("guest.json"));
    Customer ann = new Customer(folder.resolve("ann.json"));
    Path backup = folder.resolve("backup.db");
    OrderRequest basket;
    String kept;
    String lost;
    try (RunningCluster cluster = new RunningCluster(folder.resolve("old"), 3, 1)) {

      String fe1 = cluster.frontEnd(1);
      basket = guest.basket(fe1);
      ann.through(fe1).create("Ann", PASSWORD, null, "key-ann", null);
      ann.through(fe1).logIn("Ann", PASSWORD);
      kept = guest.order(fe1, basket, "kept", 2);
      cluster.awaitConvergence();
      guest.awaitSettled(fe1, kept);
      cluster.backUp("rm2", backup);
      lost = guest.order(fe1, basket, "lost", 2);
      ann.order(fe1, basket, "lost-too", 2);
      assertThat(guest.statusOf(fe1, lost)).isEqualTo("PLACED");
    }
    restore(backup, folder.resolve("new"));
    // The constructor fails unless all replica managers become active.
    try (RunningCluster cluster = new RunningCluster(folder.resolve("new"), 3, 1)) {
      String fe1 = cluster.frontEnd(1);
      guest.order(fe1, basket, "next", 2);
      assertThat(guest.notices()).singleElement().asString().contains("restored from a backup");
      assertThat(guest.statusOf(fe1, kept)).isEqualTo("PLACED");
      RequestFailed missing =
          catchThrowableOfType(RequestFailed.class, () -> guest.through(fe1).order(lost));
      assertThat(missing.problem().code()).isEqualTo("ORDER_UNKNOWN");

      RequestFailed ended =
          catchThrowableOfType(RequestFailed.class, () -> ann.through(fe1).whoAmI());
      assertThat(ended.problem().code()).isEqualTo("SESSION_INVALID");
      ann.through(fe1).logIn("Ann", PASSWORD);
      ann.order(fe1, basket, "next-of-ann", 2);
      assertThat(ann.notices()).singleElement().asString().contains("restored from a backup");
    }
  }

  private static void restore(Path backup, Path data) throws Exception {
    ClusterRestore cluster = ClusterRestore.prepare(backup, data.resolveSibling("prepared.db"));
    for (String name : List.of("rm1", "rm2", "rm3")) {
      cluster.plant(data.resolve(name), new MemberId(name, 77));
    }
  }
}
