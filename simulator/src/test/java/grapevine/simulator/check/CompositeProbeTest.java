package grapevine.simulator.check;

import static grapevine.simulator.check.ReplicaScript.after;
import static grapevine.simulator.check.ReplicaScript.assertViolates;
import static grapevine.simulator.check.ReplicaScript.pending;
import static grapevine.simulator.check.ReplicaScript.record;
import static grapevine.simulator.check.ReplicaScript.timestamp;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import grapevine.protocol.LogRecord;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CompositeProbeTest {
  @Test
  void every_event_reaches_every_checker_in_turn() throws ReflectiveOperationException {
    List<String> events = new ArrayList<>();
    Probe both = new CompositeProbe(List.of(listener("first", events), listener("second", events)));
    List<String> expected = new ArrayList<>();
    for (Method event : Probe.class.getDeclaredMethods()) {
      event.invoke(both, nothings(event));
      expected.add("first " + event.getName());
      expected.add("second " + event.getName());
    }
    assertThat(events).hasSizeGreaterThan(20).isEqualTo(expected);
  }

  private static Object[] nothings(Method event) {
    return Stream.of(event.getParameterTypes()).map(type -> type == int.class ? 0 : null).toArray();
  }

  @Test
  void a_correct_run_of_two_members_passes_all_checkers() {
    Probe all = CompositeProbe.all(2, 1);
    ReplicaScript rm1 = new ReplicaScript(all, "rm1").open().ticks(StartUpChecker.TICKS);
    ReplicaScript rm2 = new ReplicaScript(all, "rm2").open().ticks(StartUpChecker.TICKS);
    LogRecord placed = record("rm1", 1, 1);
    LogRecord twin = record("rm2", 1, 1);
    LogRecord moved = record("rm1", 2, 2, pending(placed));
    LogRecord seen = record("rm2", 2, 3, after(timestamp("rm1", 1, "rm2", 1)));
    assertThatCode(
            () -> {
              rm1.append(placed, moved).commit().acknowledge(moved.dot());
              rm1.send(rm1.gossip(placed, moved));
              rm2.append(twin)
                  .step()
                  .crash()
                  .open()
                  .ticks(StartUpChecker.TICKS)
                  .append(twin)
                  .commit();
              rm2.receive(rm1.gossip(placed, moved)).append(placed, moved);
              rm2.apply(placed, moved).commit().answer(rm2.executed, 2).send(rm2.gossip(twin));
              rm1.receive(rm2.gossip(twin)).append(twin).apply(placed, moved).skip(twin).commit();
              rm2.receive(rm1.gossip()).skip(twin).append(seen).commit();
              rm1.discard(timestamp("rm1", 2, "rm2", 1)).commit().answer(rm1.executed, 2);
              rm1.receive(rm2.gossip(seen)).append(seen).apply(seen).commit();
              rm2.apply(seen).commit().send(rm2.gossip());
            })
        .doesNotThrowAnyException();
  }

  @Test
  void one_checker_that_finds_a_violation_is_enough() {
    ReplicaScript rm1 = new ReplicaScript(CompositeProbe.all(1, 1), "rm1").open();
    LogRecord placed = record("rm1", 1, 1);
    rm1.isDegraded = true; // there is no other member
    rm1.append(placed).step();
    assertViolates("output-rule", () -> rm1.acknowledge(placed.dot()));
  }

  private static Probe listener(String name, List<String> events) {
    return (Probe)
        Proxy.newProxyInstance(
            Probe.class.getClassLoader(),
            new Class<?>[] {Probe.class},
            (proxy, event, arguments) -> {
              events.add(name + " " + event.getName());
              return null;
            });
  }
}
