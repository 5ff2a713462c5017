package grapevine.client;

import static grapevine.client.ClientFixture.json;
import static grapevine.client.ClientFixture.problem;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** How the exercises of the workbook are judged. */
class ExerciseTest extends ClientTestBase {
  private void requireNotYetAndThenSolved(String before, String after, String... exercise) {
    client.respond(before);
    assertThat(client.runFirst(exercise)).isEqualTo(1);
    assertThat(client.out).startsWith("Not yet. ");
    client.respond(after);
    assertThat(client.runFirst(exercise)).isZero();
  }

  @Test
  void an_order_outlives_a_replica_manager_that_had_it() {
    String all =
        """
        {"replicaManagers":[{"name":"rm1","answered":true,"received":true},
         {"name":"rm2","answered":true,"received":true}]}""";
    String one = all.replaceFirst("true,\"received\":true", "false,\"received\":null");
    requireNotYetAndThenSolved(all, one, "exercise", "1", "o-1");
    assertThat(client.out).contains("rm1 is not responding, but the order is on the disks of rm2.");
  }

  @Test
  void of_two_timestamps_neither_is_newer() {
    String older =
        """
        {"replicaManagers":[{"name":"rm1","replicaTimestamp":{"rm1":2,"rm2":3}},
         {"name":"rm2","replicaTimestamp":{"rm1":2,"rm2":5}}]}""";
    requireNotYetAndThenSolved(
        older, older.replaceFirst("\"rm1\":2", "\"rm1\":4"), "exercise", "2");
    assertThat(client.out)
        .contains("rm1 lacks rm2 4..5, which rm2 has. rm2 lacks rm1 3..4, which rm1 has.");
  }

  @Test
  void without_a_majority_orders_are_taken_but_names_are_not() {
    // The first write of a client needs a guest's identity, which any read brings.
    client.first.enqueue(json(200, "{}").addHeader("Grapevine-Guest", "guest-1").build());
    client.first.enqueue(json(201, "{\"name\":\"Exercise\"}").build());
    assertThat(client.runFirst("exercise", "4")).isEqualTo(1);
    client.first.enqueue(problem(503, "NO_MAJORITY"));
    client.first.enqueue(json(201, "{\"restaurantId\":\"test-order\"}").build());
    assertThat(client.runFirst("exercise", "4")).isZero();
    assertThat(client.out).contains("an order was accepted");
  }

  @Test
  void a_log_keeps_what_a_silent_member_lacks() {
    String silent =
        """
        {"replicaManagers":[
         {"name":"rm1","replicaTimestamp":{"rm2":3},"logLength":0,"lastHeardMillis":9000},
         {"name":"rm2","replicaTimestamp":{"rm2":3},"logLength":4,"lastHeardMillis":10}]}""";
    requireNotYetAndThenSolved(
        silent,
        silent.replace("{\"rm2\":3},\"logLength\":4", "{\"rm2\":7},\"logLength\":4"),
        "exercise",
        "5");
    assertThat(client.out).contains("rm2 keeps 4 records in its log. rm1 lacks rm2 4..7");
  }

  @Test
  void a_wrong_number_says_which_there_are() {
    assertThat(client.runFirst("exercise", "3")).isEqualTo(2);
    assertThat(client.err).contains("1, 2, 4 or 5");
    assertThat(client.runFirst("exercise", "1")).isEqualTo(2);
  }
}
