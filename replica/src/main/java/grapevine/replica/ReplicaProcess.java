package grapevine.replica;

import grapevine.common.HostPort;
import grapevine.common.link.Link;
import grapevine.common.link.LinkClient;
import grapevine.common.link.LocalReplica;
import grapevine.common.tls.ProcessIdentity;
import grapevine.database.DiskFullCheck;
import grapevine.replica.endpoint.MachineEndpoint;
import grapevine.replica.link.LocalLink;
import grapevine.replica.member.MemberListResponse;
import grapevine.replica.process.ExitCode;
import grapevine.replica.process.ReplicaConfiguration;
import grapevine.replica.process.ReplicaFailure;
import grapevine.replica.start.ClusterJoin;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a {@link Replica}, and replaces it after the failures that a new start repairs. One thread
 * at a time starts it and waits for its end; any thread may close it.
 */
@NullMarked
public final class ReplicaProcess implements LocalReplica, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaProcess.class);

  /** A replica manager that is damaged, behind and retired at once may need several starts. */
  private static final int STARTS_MAX = 5;

  private final ReplicaConfiguration configuration;
  private final Map<String, HostPort> peers;
  private Consumer<Replica> beforeStart;
  private volatile @Nullable Replica running;
  private volatile boolean isFetchingInPlace;
  private final CompletableFuture<ReplicaFailure> abandoned = new CompletableFuture<>();

  ReplicaProcess(
      ReplicaConfiguration configuration,
      Map<String, HostPort> peers,
      Consumer<Replica> beforeStart) {
    this.configuration = configuration;
    this.peers = peers;
    this.beforeStart = beforeStart;
  }

  /** Call this before {@link #start}. */
  public void serveAlso(MachineEndpoint.Service service) {
    beforeStart = beforeStart.andThen(replica -> replica.serveAlso(service));
  }

  /**
   * Call this before {@link #start}.
   *
   * @param extension runs at each start, before the replica manager answers
   */
  public void extendWith(Consumer<RunningReplica> extension) {
    beforeStart = beforeStart.andThen(replica -> replica.extendWith(extension));
  }

  /**
   * Call this before {@link #start}.
   *
   * @param check runs before a retired member returns as a new one, and may throw a failure
   */
  public void beforeReturn(Runnable check) {
    beforeStart =
        beforeStart.andThen(
            replica -> {
              if (ClusterJoin.isRetired(configuration.data())) {
                check.run();
              }
            });
  }

  /**
   * Lets a replica manager that needs a snapshot restart inside this process. Its front end then
   * stays open, and a majority that lacks only this member waits for no new process. Call this
   * before {@link #start}.
   */
  public void fetchSnapshotsInPlace() {
    isFetchingInPlace = true;
  }

  /**
   * Returns when the replica manager answers.
   *
   * @throws ReplicaFailure if it cannot start
   */
  public void start() {
    try {
      Replica replica = Replica.listen(configuration);
      running = replica;
      beforeStart.accept(replica);
      replica.start(peers);
      LOG.info(
          "{} ready at {} in {} ms",
          configuration.name(),
          replica.url(),
          millisSinceProcessStart());
    } catch (RuntimeException e) {
      boolean isDiskFull = !(e instanceof ReplicaFailure) && DiskFullCheck.isMissingFor(e);
      throw isDiskFull ? ReplicaFailure.noRoom(configuration.data()) : e;
    }
  }

  /** Returns only when the started replica manager cannot go on, or has left the cluster. */
  public ReplicaFailure awaitEnd() {
    for (int starts = 1; ; ) {
      Replica replica = Objects.requireNonNull(running);
      ReplicaFailure failure = replica.failure().applyToEither(abandoned, any -> any).join();
      // These restarts are not counted, because a machine can fall behind any number of times.
      boolean isBehind = isFetchingInPlace && failure.exitCode() == ExitCode.SNAPSHOT_NEEDED;
      if (!isBehind && (starts++ == STARTS_MAX || !replica.mayStartAgain(failure))) {
        return failure;
      }
      LOG.warn("{} is restarting: {}", configuration.name(), failure.getMessage());
      replica.close();
      try {
        start();
      } catch (ReplicaFailure e) {
        return e;
      }
    }
  }

  /**
   * Makes {@link #awaitEnd} throw a CompletionException. In a process that goes on after {@link
   * #close}, the waiting thread would otherwise keep the replica manager's memory.
   */
  public void abandon() {
    abandoned.cancel(false);
  }

  /** The members as this replica manager knows them; empty while it starts. */
  public Optional<MemberListResponse> members() {
    return Optional.ofNullable(running).flatMap(Replica::members);
  }

  @Override
  public String name() {
    return configuration.name();
  }

  @Override
  public Optional<Duration> heldBelow(int level) {
    return Optional.ofNullable(running).flatMap(replica -> replica.heldBelow(level));
  }

  @Override
  public Link link(ProcessIdentity frontEnd, LinkClient.Listener listener) {
    return new LocalLink(
        () -> Optional.ofNullable(running).flatMap(Replica::entrance), frontEnd, listener);
  }

  @Override
  public void close() {
    Replica replica = running;
    if (replica != null) {
      replica.close();
    }
    LOG.info("{} stopped", configuration.name());
  }

  private static long millisSinceProcessStart() {
    Instant now = Instant.now();
    return Duration.between(ProcessHandle.current().info().startInstant().orElse(now), now)
        .toMillis();
  }
}
