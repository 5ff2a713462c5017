package grapevine.client;

import static grapevine.client.ClientFixture.json;
import static grapevine.client.ClientFixture.problem;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import mockwebserver3.RecordedRequest;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Gossip in a command's trace, and {@code cluster slow}. */
@NullMarked
class GossipCommandsTest extends ClientTestBase {
  private static final String CLUSTER =
      """
      {"replicaManagers":[{"name":"rm1"},{"name":"rm2"},{"name":"rm3"}]}""";
  private static final String GOSSIP =
      """
      {"replicaManagers":[{"name":"rm1","steps":[{"number":1,"atMicros":1,"kind":"HEARD",
      "with":"rm2","message":"PUSH 1","records":[{"origin":"rm2","number":5}],
      "outcome":{"before":{"rm2":4},"after":{"rm2":5}}}]}]}""";

  @Test
  void slow_advises_no_key_when_a_replica_manager_is_late() {
    client.becomeGuest();
    client.respond(CLUSTER);
    client.first.enqueue(problem(504, "OUTCOME_UNKNOWN"));
    client.first.enqueue(problem(504, "OUTCOME_UNKNOWN"));

    assertThat(client.runFirst("cluster", "slow", "400")).isEqualTo(7);

    assertThat(client.errText).contains("safe to repeat this command").doesNotContain("--key");
  }

  @Test
  void a_traced_command_prints_gossip_on_stderr_and_leaves_its_json_alone() {
    AtomicInteger polls = new AtomicInteger();
    client.steps = () -> json(200, polls.getAndIncrement() == 0 ? "{}" : GOSSIP).build();
    client.respond(ApiBodies.ORDERS);

    assertThat(client.runFirst("orders", "--trace", "--json")).isZero();

    assertThat(client.err)
        .containsOnlyOnce("gossip rm2 -> rm1: rm2:5")
        .doesNotContain("/v1/cluster/steps");
    assertThat(client.out).startsWith("{").doesNotContain("gossip");
  }

  @Test
  void a_dialogue_without_the_trace_does_not_poll() {
    client.run(ClientFixture.url(client.first), "q\n", "order");
    assertThat(client.first.getRequestCount()).isZero();
  }

  @Test
  void after_an_update_the_trace_says_what_the_client_depends_on() {
    String trace =
        """
        {"before":{"rm1":3},"after":{"rm1":3},"calls":[{"kind":"UPDATE","records":[\
        {"origin":"rm1","number":4},{"origin":"rm2","number":9}]}]}""";
    client.becomeGuest();
    client.first.enqueue(json(200, ApiBodies.ORDER).addHeader("X-Grapevine-Trace", trace).build());

    assertThat(client.runFirst("cancel", "o-77", "--trace")).isZero();

    assertThat(client.errText)
        .contains("the client now depends on rm1:4 or rm2:9")
        .doesNotContain("unchanged");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          400         | {"rm2":400,"rm3":400} {"rm3":400} {}
          400 rm2     | {"rm2":400} {"rm3":400} {}
          400 rm3 rm1 | {"rm3":400} {} {}
          0           | {} {} {}
          """)
  void slow_delays_each_chosen_link_at_one_end(String arguments, String expected) throws Exception {
    client.becomeGuest();
    client.respond(CLUSTER, "{}", "{}", "{}");

    assertThat(client.runFirst(("cluster slow " + arguments).split(" ", -1))).isZero();

    client.first.takeRequest();
    List<String> delays = new ArrayList<>();
    for (String name : List.of("rm1", "rm2", "rm3")) {
      RecordedRequest request = client.first.takeRequest();
      assertThat(request.getTarget()).isEqualTo("/v1/cluster/replicas/" + name + "/chaos");
      delays.add(request.getBody().utf8().replaceFirst("^\\{\"delayMillis\":(.*)}$", "$1"));
    }
    assertThat(String.join(" ", delays)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"10001", "400 rm9", "400 rm1 rm1"})
  void slow_refuses_a_delay_or_a_link_that_cannot_be(String arguments) {
    client.respond(CLUSTER);
    assertThat(client.runFirst(("cluster slow " + arguments).split(" ", -1))).isEqualTo(2);
  }

  @Test
  void slow_says_what_it_needs_outside_a_playground() {
    client.becomeGuest();
    client.respond(CLUSTER);
    client.first.enqueue(problem(403, "CHAOS_OFF"));

    assertThat(client.runFirst("cluster", "slow", "400")).isEqualTo(4);

    assertThat(client.errText).contains("launch.sh --playground");
    assertThat(client.out).isEmpty();
  }
}
