package grapevine.replica.forced;

import grapevine.protocol.MemberId;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Sends Raft requests and receives their answers over a transport that may lose messages. The
 * calling thread blocks until the response arrives. The number of open requests is therefore
 * limited by Ratis's threads: one for each peer, plus the threads that request votes.
 */
final class RpcClient {
  private record PendingRequest(MemberId peer, CompletableFuture<ByteBuffer> answer) {}

  private final RaftTransport transport;
  private final long usualWaitNanos;
  private final long longestWaitNanos;
  private final Path votes;
  private final AtomicLong numbers = new AtomicLong();
  private final ConcurrentHashMap<Long, PendingRequest> waiting = new ConcurrentHashMap<>();

  /** For the peers whose last answer took longer than usual, or did not come. */
  private final ConcurrentHashMap<MemberId, Long> longerWaits = new ConcurrentHashMap<>();

  private volatile boolean isClosed;

  /**
   * @param votes the directory where the library keeps what this member has voted
   */
  RpcClient(RaftTransport transport, RaftSettings settings, Path votes) {
    this.votes = votes;
    this.transport = transport;
    this.usualWaitNanos = settings.answerWait().toNanos();
    this.longestWaitNanos = settings.electionMax().toNanos();
  }

  ByteBuffer ask(MemberId peer, RaftMessage.Kind kind, byte[] request) throws IOException {
    long number = numbers.incrementAndGet();
    CompletableFuture<ByteBuffer> answer = new CompletableFuture<>();
    waiting.put(number, new PendingRequest(peer, answer));
    try {
      if (isClosed) {
        throw new IOException("closed");
      }
      if (kind == RaftMessage.Kind.VOTE) {
        keepVote();
      }
      transport.send(peer, RaftMessage.encode(kind, number, request));
      // A vote waits for the disk, and no heartbeat waits behind it.
      return kind == RaftMessage.Kind.VOTE
          ? answer.get(longestWaitNanos, TimeUnit.NANOSECONDS)
          : await(peer, answer);
    } catch (InterruptedException e) {
      InterruptedIOException interrupted =
          new InterruptedIOException("interrupted while waiting for " + peer);
      interrupted.initCause(e);
      throw interrupted;
    } catch (TimeoutException e) {
      throw new IOException("no answer from " + peer, e);
    } catch (ExecutionException e) {
      throw new IOException(peer + ": " + e.getCause().getMessage(), e);
    } finally {
      waiting.remove(number);
    }
  }

  /**
   * Doubles the wait after each timeout, as TCP does. Otherwise a peer whose answers are all a
   * little late, such as one that has just started on a slow machine, would count as dead.
   */
  private ByteBuffer await(MemberId peer, CompletableFuture<ByteBuffer> answer)
      throws InterruptedException, ExecutionException, TimeoutException {
    long waitNanos = longerWaits.getOrDefault(peer, usualWaitNanos);
    long began = System.nanoTime();
    try {
      return answer.get(waitNanos, TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      longerWaits.put(peer, Math.min(2 * waitNanos, longestWaitNanos));
      throw e;
    } finally {
      if (System.nanoTime() - began < usualWaitNanos) {
        longerWaits.remove(peer);
      }
    }
  }

  /**
   * Must be called before this member sends any vote, for itself or for another. Otherwise it could
   * lose the vote, and vote twice in one term.
   */
  synchronized void keepVote() throws IOException {
    RaftMetadata.keepVote(votes);
  }

  /**
   * The same before a vote for another member. This member's own election takes another lock than
   * the vote does, so it can store an older term over the vote (RATIS-2761).
   */
  synchronized void keepVote(long term) throws IOException {
    if (RaftMetadata.read(votes).term() < term) {
      throw new IOException("the vote in term " + term + " is not stored");
    }
    keepVote();
  }

  /** Ignores an answer if nobody waits for it any more, or if it comes from the wrong peer. */
  void answered(MemberId from, RaftMessage message) {
    PendingRequest asked = waiting.get(message.number());
    if (asked == null || !asked.peer.equals(from)) {
      return;
    }
    if (message.kind() == RaftMessage.Kind.ANSWER) {
      asked.answer.complete(message.body());
    } else {
      String reason = StandardCharsets.UTF_8.decode(message.body()).toString();
      asked.answer.completeExceptionally(new IOException(reason));
    }
  }

  void close() {
    isClosed = true;
    waiting.values().forEach(w -> w.answer.completeExceptionally(new IOException("closed")));
  }
}
