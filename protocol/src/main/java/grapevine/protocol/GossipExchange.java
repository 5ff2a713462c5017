package grapevine.protocol;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Runs gossip with all peers (R12, R13): decides which records to send to each peer and when, and
 * which incoming records to accept. At most one message is in flight to each peer. Records that are
 * logged while a message is in flight go into the next message.
 *
 * <p>Only what somebody waits for is sent at once: a member's own records, and pulls. What a member
 * holds and has executed is reported in the next message that leaves anyway, or in a periodic
 * check. If every member reported every change, an update would cost a message for each pair of
 * members.
 */
final class GossipExchange {
  /** A message that is more than an eighth full is a bulk. Smaller ones are cheap to repeat. */
  private static final int BULK_PART = 8;

  private final ReplicaSettings settings;
  private final MemberId me;
  private final UpdateLog log;
  private final RecordExecutor recordExecutor;
  private final TimestampTable table;
  private final Members members;
  private final List<PeerGossipState> peers = new ArrayList<>();
  private final List<MemberId> fenced = new ArrayList<>();
  private final List<Gossip> unanswered = new ArrayList<>();

  GossipExchange(
      ReplicaSettings settings,
      DurableState recovered,
      UpdateLog log,
      RecordExecutor recordExecutor,
      TimestampTable table,
      Members members) {
    this.settings = settings;
    this.me = recovered.me();
    this.log = log;
    this.recordExecutor = recordExecutor;
    this.table = table;
    this.members = members;
    membersChanged(0);
  }

  /** The members have changed. Keeps what is known of the peers that stay. */
  void membersChanged(long tick) {
    List<Member> others = members.others();
    peers.removeIf(peer -> others.stream().noneMatch(other -> peer.isOf(other.id())));
    for (Member other : others) {
      if (peers.stream().noneMatch(peer -> peer.isOf(other.id()))) {
        PeerGossipState peer = new PeerGossipState(other.id(), tick);
        peers.add(peer);
      }
    }
    peers.sort(Comparator.comparing(PeerGossipState::name));
    table.members(others, !members.in(Member.State.FENCED).isEmpty());
  }

  /** Whether there is no other member, or the links to all of them are down (R6a). */
  boolean isAlone() {
    for (PeerGossipState peer : peers) {
      if (!peer.isDown()) {
        return false;
      }
    }
    return true;
  }

  boolean haveAllPeersAnswered() {
    for (PeerGossipState peer : peers) {
      if (!peer.hasAnswered()) {
        return false;
      }
    }
    return true;
  }

  void link(String name, boolean isUp) {
    peers.stream().filter(peer -> peer.name().equals(name)).forEach(peer -> peer.link(isUp));
  }

  /**
   * The members for which records are no longer kept (R14). There are none while the log is short.
   * There are also none unless the other members are a majority. Otherwise two halves of the
   * cluster could each discard what the other needs.
   */
  List<String> leftBehind(long tick) {
    if (log.bytes() < settings.logBytesMax()) {
      return List.of();
    }
    List<String> stuck =
        peers.stream()
            .filter(peer -> peer.hasGainedNothingFor(settings.leftBehindTicks(), tick))
            .map(PeerGossipState::name)
            .toList();
    int members = peers.size() + 1;
    return 2 * (members - stuck.size()) > members ? stuck : List.of();
  }

  /**
   * Asks peers for what {@code wanted} names and is missing here: those that are known to have it,
   * or all if none is.
   */
  void pull(Token wanted) {
    VectorTimestamp mine = recordExecutor.valueTimestamp();
    List<PeerGossipState> helpers =
        peers.stream().filter(peer -> table.canHelp(peer.name(), mine, wanted)).toList();
    (helpers.isEmpty() ? peers : helpers).forEach(PeerGossipState::wantPull);
  }

  /**
   * Asks all peers, because a call still waits. The peer that was asked first may have failed, and
   * the others may not have reported yet that they can help.
   */
  void pullFromAll() {
    peers.forEach(PeerGossipState::wantPull);
  }

  /**
   * Takes in a peer's message: the records that are the next of their origin, and what the peer
   * holds. Unlike the paper, this does not merge the sender's timestamp, which may cover records
   * that the message had no room for (R13).
   */
  void receive(Gossip gossip, long tick, List<Effect> writes, List<Effect> sends) {
    if (gossip.kind() == Gossip.Kind.FENCED) {
      heardOfFence(gossip, sends);
      return;
    }
    PeerGossipState peer = senderOf(gossip);
    if (peer == null) {
      if (members.isOut(gossip.sender()) && gossip.receiver().equals(me)) { // R17
        fenced.add(gossip.sender());
      }
      return;
    }
    if (showsWrongDisk(gossip)) {
      sends.add(Effect.Stop.wrongDisk(me, wrongDiskReason(gossip)));
      return;
    }
    if (!peer.member().isKnown()) {
      peer.pin(gossip.sender());
      members.pin(gossip.sender());
    }
    boolean isMore =
        table.report(gossip.sender(), gossip.replicaTimestamp(), gossip.valueTimestamp());
    if (isMore || gossip.replicaTimestamp().covers(log.replicaTimestamp())) {
      peer.gained(tick);
    }
    compareDigests(gossip, sends);
    if (log.replicaTimestamp().covers(gossip.floor())) {
      take(peer, gossip.records(), writes);
    } else { // R13: merge nothing
      sends.add(new Effect.Behind(gossip.sender(), gossip.floor()));
    }
    if (gossip.kind() == Gossip.Kind.ANSWER) {
      peer.answered(gossip.sequence());
    } else {
      unanswered.add(gossip);
    }
  }

  private void heardOfFence(Gossip gossip, List<Effect> sends) {
    if (gossip.receiver().equals(me) && senderOf(gossip) != null) {
      sends.add(
          new Effect.Fenced(
              gossip.sender() + " reports that the other members have removed " + me));
    }
  }

  private void take(
      PeerGossipState peer, List<? extends GossipRecord> records, List<Effect> writes) {
    for (GossipRecord received : records) {
      // An older record is a repetition. A later one follows a gap, and is sent again when the peer
      // hears what is held here.
      boolean isNew = log.isNext(received.dot()) && !received.dot().origin().equals(me);
      if (isNew && !members.isCutOff(received.dot())) {
        Optional<LogRecord> record = whole(received);
        if (record.isPresent()) {
          log.append(record.get());
          writes.add(new Effect.Append(record.get()));
        } else {
          peer.wantPull(); // the answer has whole records
        }
      }
    }
  }

  private Optional<LogRecord> whole(GossipRecord received) {
    return received instanceof RecordStub stub
        ? stub.completedBy(log.find(stub.callId()))
        : Optional.of((LogRecord) received);
  }

  /**
   * Makes a stub of an own record if another member has made a record of the same update. That
   * member sends its record to everyone, so the receiver most likely has the operation.
   */
  private GossipRecord shortened(LogRecord own) {
    for (LogRecord other : log.find(own.callId())) {
      if (!other.origin().equals(me) && other.contentHash() == own.contentHash()) {
        return RecordStub.of(own);
      }
    }
    return own;
  }

  private PeerGossipState senderOf(Gossip gossip) {
    for (PeerGossipState peer : peers) {
      boolean hasSameName = peer.name().equals(gossip.sender().name());
      if (hasSameName && gossip.sender().isKnown()) {
        // R16: the first incarnation met under a name is the only one believed.
        return !peer.member().isKnown() || peer.member().equals(gossip.sender()) ? peer : null;
      }
    }
    return null;
  }

  // R16: the peer knows this name under another incarnation, or holds more of its records than this
  // disk.
  private boolean showsWrongDisk(Gossip gossip) {
    return (gossip.receiver().isKnown() && !gossip.receiver().equals(me))
        || gossip.replicaTimestamp().get(me) > log.last(me)
        || gossip.floor().get(me) > log.last(me);
  }

  private String wrongDiskReason(Gossip gossip) {
    return gossip.receiver().isKnown() && !gossip.receiver().equals(me)
        ? gossip.sender()
            + " knows this name as "
            + gossip.receiver()
            + ", but this disk belongs to "
            + me
        : gossip.sender()
            + " holds "
            + gossip.replicaTimestamp().get(me)
            + " records of "
            + me
            + ", but this disk holds only "
            + log.last(me);
  }

  // Invariant 22: members that have executed the same records have the same state.
  private void compareDigests(Gossip gossip, List<Effect> sends) {
    VectorTimestamp mine = recordExecutor.valueTimestamp();
    if (gossip.valueTimestamp().equals(mine) && gossip.digest() != recordExecutor.digest()) {
      sends.add(
          new Effect.Diverged(gossip.sender(), mine, recordExecutor.digest(), gossip.digest()));
    }
  }

  /** Answers the messages that came in, and sends every free peer what is due. */
  void send(long tick, List<Effect> sends) {
    for (Gossip asked : unanswered) {
      PeerGossipState asker = senderOf(asked);
      if (asker != null) { // not fenced meanwhile
        sends.add(answer(asker, asked));
      }
    }
    unanswered.clear();
    fenced.forEach(gone -> sends.add(gossip(gone, Gossip.Kind.FENCED, 0, List.of())));
    fenced.clear();
    for (PeerGossipState peer : peers) {
      if (!peer.isFree(tick, settings.gossipTimeoutTicks())) {
        continue;
      }
      VectorTimestamp held = table.heldBy(peer.name());
      boolean isDue = peer.isIdleFor(intervalTicks(peer), tick);
      boolean hasNews = hasNewsFor(peer);
      boolean mustGoOn = peer.isBehind() && peer.isNews(held, log.last(me));
      if (peer.isPullWanted() || mustGoOn || (isDue && peer.lacksOld(held))) {
        List<LogRecord> records = recordsFor(peer, held);
        Gossip.Kind kind = peer.isPullWanted() ? Gossip.Kind.PULL : Gossip.Kind.PUSH;
        boolean isCutShort = records.size() < log.countAbove(held);
        sends.add(gossip(peer, kind, peer.sentAll(tick, held, log.last(me), isCutShort), records));
        peer.looked(tick, log.replicaTimestamp());
        peer.told(log.replicaTimestamp());
      } else if (isDue || (hasNews && !peer.hadNewsIn(tick))) {
        // Sends only the own records, because the other origins send theirs. If one of them fails,
        // the branch above sends its records an interval after the next check.
        List<LogRecord> own =
            peer.isBulkUnderWay()
                ? List.of()
                : log.above(held, me, settings.gossipRecordsMax(), settings.gossipBytesMax());
        long sequence = peer.sentOwn(tick, held, log.last(me));
        sends.add(
            gossip(peer, Gossip.Kind.PUSH, sequence, own.stream().map(this::shortened).toList()));
        peer.told(log.replicaTimestamp());
        if (isDue) {
          peer.looked(tick, log.replicaTimestamp());
        }
        if (hasNews) {
          peer.hadNews(tick);
        }
      }
    }
  }

  /** Whether the peer lacks own records, or must hear what this disk holds now. */
  private boolean hasNewsFor(PeerGossipState peer) {
    VectorTimestamp held = table.heldBy(peer.name());
    // If two losses are tolerated, others show a record only when they know that it is held here.
    boolean mustReport = settings.tolerated() > 1 && peer.isNewTo(log.replicaTimestamp());
    return mustReport || (log.last(me) > held.get(me) && peer.isNews(held, log.last(me)));
  }

  /** How many ticks from now on bring no message to any peer (R12). */
  int quietTicks(long tick) {
    long quiet = Integer.MAX_VALUE;
    for (PeerGossipState peer : peers) {
      if (peer.isFree(tick, settings.gossipTimeoutTicks()) && hasNewsFor(peer)) {
        return 0;
      }
      long waits = peer.waitTicks(tick, intervalTicks(peer), settings.gossipTimeoutTicks());
      quiet = Math.min(quiet, waits - 1);
    }
    return (int) Math.max(0, quiet);
  }

  private int intervalTicks(PeerGossipState peer) {
    boolean mayLag = peer.isBulkUnderWay() || peer.lacksOld(table.heldBy(peer.name()));
    return mayLag ? settings.gossipIntervalTicks() : settings.checkIntervalTicks();
  }

  private Effect answer(PeerGossipState peer, Gossip asked) {
    List<LogRecord> records =
        asked.kind() == Gossip.Kind.PULL ? recordsFor(peer, asked.replicaTimestamp()) : List.of();
    return gossip(peer, Gossip.Kind.ANSWER, asked.sequence(), records);
  }

  /**
   * Chooses the records of a message that leaves now. The own ones come first, so that a peer that
   * is far behind gets different records from each member.
   */
  private List<LogRecord> recordsFor(PeerGossipState peer, VectorTimestamp held) {
    if (peer.isBulkUnderWay()) {
      return List.of();
    }
    List<LogRecord> records =
        log.allAbove(held, me, settings.gossipRecordsMax(), settings.gossipBytesMax());
    if (records.size() > settings.gossipRecordsMax() / BULK_PART) {
      peer.sendsBulk();
    }
    return records;
  }

  private Effect gossip(
      PeerGossipState peer, Gossip.Kind kind, long sequence, List<? extends GossipRecord> records) {
    return gossip(peer.member(), kind, sequence, records);
  }

  private Effect gossip(
      MemberId to, Gossip.Kind kind, long sequence, List<? extends GossipRecord> records) {
    Gossip gossip =
        new Gossip(
            kind,
            me,
            to,
            sequence,
            log.replicaTimestamp(),
            recordExecutor.valueTimestamp(),
            log.floor(),
            recordExecutor.digest(),
            records);
    return new Effect.Send(to.name(), gossip);
  }
}
