package grapevine.replica.forced;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.protocol.MemberId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** A few members in this process. */
final class TestGroup implements AutoCloseable {
  static final Duration PATIENCE = Duration.ofSeconds(15);
  private static final Duration POLL = Duration.ofMillis(5);

  final TestNetwork network = new TestNetwork();
  final List<MemberId> founders = new ArrayList<>();
  private final Map<MemberId, TestMember> members = new TreeMap<>();
  private final RaftSettings settings;
  private final Path root;

  TestGroup(int count, RaftSettings settings, Path root) {
    this.settings = settings;
    this.root = root;
    for (int i = 1; i <= count; i++) {
      founders.add(new MemberId("rm" + i, 0xa0 + i));
    }
    for (MemberId founder : founders) {
      add(founder).open(founders);
    }
    await().until(() -> all().stream().allMatch(member -> member.log().hasBegun()));
  }

  /**
   * One member that elects itself at once after each start, and never again. A stall would
   * otherwise add an election's entries to the log, and repeated proposals.
   */
  static TestGroup alone(Path root) {
    Duration never = Duration.ofMinutes(10);
    return new TestGroup(
        1,
        new RaftSettings(
            RaftSettings.standard("test").group(),
            never,
            never.multipliedBy(2),
            Duration.ofMillis(5),
            never,
            never,
            never,
            never,
            1024,
            10_000,
            1000,
            1 << 20),
        root);
  }

  /** Quick, and with small logs. No proposal is dropped while a test waits for it. */
  static RaftSettings quick(int markerEvery, int kept) {
    return new RaftSettings(
        RaftSettings.standard("test").group(),
        Duration.ofMillis(200),
        Duration.ofMillis(400),
        Duration.ofMillis(50),
        Duration.ofMillis(600),
        PATIENCE,
        Duration.ofMillis(300),
        PATIENCE,
        1024,
        markerEvery,
        kept,
        1 << 20);
  }

  TestMember add(MemberId id) {
    TestMember member = new TestMember(id, network, settings, root.resolve(id.toString()));
    members.put(id, member);
    return member;
  }

  TestMember member(int number) {
    return members.get(founders.get(number - 1));
  }

  List<TestMember> all() {
    return List.copyOf(members.values());
  }

  List<TestMember> allBut(TestMember member) {
    return all().stream().filter(other -> !other.id.equals(member.id)).toList();
  }

  TestMember awaitLeader(List<TestMember> among) {
    return await()
        .until(
            () -> among.stream().filter(m -> m.log().isLeading()).findFirst().orElse(null),
            leader -> leader != null);
  }

  /** Proposes, and waits until it has come out there. */
  void commit(TestMember by, String command) {
    by.propose(command);
    awaitCommand(List.of(by), command);
  }

  static ConditionFactory await() {
    return Awaitility.await().pollDelay(Duration.ZERO).pollInterval(POLL).atMost(PATIENCE);
  }

  static void awaitCommand(List<TestMember> members, String command) {
    for (TestMember member : members) {
      await().alias(member.id + " has " + command).until(() -> member.has(command));
    }
  }

  /** What one has is the beginning of what the other has. */
  static void assertOneOrder(List<TestMember> members) {
    List<String> longest = List.of();
    for (TestMember member : members) {
      List<String> here = member.commands();
      int common = Math.min(here.size(), longest.size());
      assertThat(here.subList(0, common)).as("%s", member.id).isEqualTo(longest.subList(0, common));
      assertThat(member.failure()).as("%s", member.id).isNull();
      longest = here.size() > longest.size() ? here : longest;
    }
  }

  @Override
  public void close() {
    members.values().forEach(TestMember::close);
    network.close();
  }
}
