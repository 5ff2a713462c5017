package grapevine.protocol;

/**
 * The state of gossip with one peer. At most one gossip message is in flight to the peer, and it
 * counts as lost after a timeout (R12).
 */
final class PeerGossipState {
  private enum LinkState {
    UNKNOWN,
    UP,
    DOWN
  }

  private static final long NEVER = Long.MIN_VALUE / 2;

  private MemberId member;
  private LinkState link = LinkState.UNKNOWN;
  private boolean hasAnswered;
  private boolean isPullWanted;
  private boolean isBehind;
  private boolean isInFlight;
  private VectorTimestamp heldWhenSent = VectorTimestamp.ZERO;
  private long ownWhenSent;
  private long sequence;
  // The first message whose answer shows what became of the last bulk; 0 if that is known.
  private long bulkSequence;
  private long sentTick = NEVER;
  private long newsTick = NEVER;
  private long lookedTick = NEVER;
  private VectorTimestamp mineWhenLooked = VectorTimestamp.ZERO;
  private VectorTimestamp mineWhenTold = VectorTimestamp.ZERO;
  private long gainedTick;

  PeerGossipState(MemberId member, long tick) {
    this.member = member;
    this.gainedTick = tick;
  }

  String name() {
    return member.name();
  }

  /** Whether this peer is that member. If one of them is not met yet, the names decide. */
  boolean isOf(MemberId other) {
    boolean isUnmet = !member.isKnown() || !other.isKnown();
    return isUnmet ? member.name().equals(other.name()) : member.equals(other);
  }

  /**
   * The identity of the peer. For a founder it is the first incarnation met under its name,
   * remembered on disk, and unmet before that (R16).
   */
  MemberId member() {
    return member;
  }

  void pin(MemberId met) {
    member = met;
  }

  boolean isDown() {
    return link == LinkState.DOWN;
  }

  boolean hasAnswered() {
    return hasAnswered;
  }

  void link(boolean isUp) {
    link = isUp ? LinkState.UP : LinkState.DOWN;
    isInFlight = false;
    bulkSequence = 0;
    isPullWanted = isUp;
  }

  void wantPull() {
    isPullWanted = true;
  }

  boolean isPullWanted() {
    return isPullWanted;
  }

  /**
   * Whether a message may go now: the link is not down, and no earlier message may still be
   * answered.
   */
  boolean isFree(long tick, int timeoutTicks) {
    return !isDown() && (!isInFlight || tick - sentTick >= timeoutTicks);
  }

  /** It was sent something new in this tick. */
  void hadNews(long tick) {
    newsTick = tick;
  }

  /**
   * Whether it was sent something new in this tick already. More waits for the next tick: a message
   * costs much more than one more record in it.
   */
  boolean hadNewsIn(long tick) {
    return newsTick == tick;
  }

  /** Whether the last check for records of other origins that the peer lacks is this long ago. */
  boolean isIdleFor(int ticks, long tick) {
    return tick - lookedTick >= ticks;
  }

  /**
   * Whether the peer lacks records that were here at the last check already. Their origin has then
   * failed to send them.
   */
  boolean lacksOld(VectorTimestamp held) {
    return !held.covers(mineWhenLooked);
  }

  void looked(long tick, VectorTimestamp mine) {
    lookedTick = tick;
    mineWhenLooked = mine;
  }

  boolean isNewTo(VectorTimestamp mine) {
    return !mineWhenTold.equals(mine);
  }

  void told(VectorTimestamp mine) {
    mineWhenTold = mine;
  }

  /** In how many ticks the next message is due. */
  long waitTicks(long tick, int intervalTicks, int timeoutTicks) {
    if (isDown()) {
      return Long.MAX_VALUE;
    }
    return isInFlight ? sentTick + timeoutTicks - tick : lookedTick + intervalTicks - tick;
  }

  /** The disk of the peer has gained records, or lacks none. */
  void gained(long tick) {
    gainedTick = tick;
  }

  boolean hasGainedNothingFor(int ticks, long tick) {
    return tick - gainedTick >= ticks;
  }

  /**
   * Whether the last message had no room for everything that the peer lacks. The next one then
   * follows at once.
   */
  boolean isBehind() {
    return isBehind;
  }

  /**
   * Whether a message sent now would say more than the last one. Without this check, a peer that
   * answers but cannot take the records would be sent them again and again, as fast as the link
   * allows.
   */
  boolean isNews(VectorTimestamp held, long own) {
    boolean isGivenUp = isInFlight;
    return isGivenUp || own > ownWhenSent || !held.equals(heldWhenSent);
  }

  /** Notes that many records go with the next message, or before it in the answer to a pull. */
  void sendsBulk() {
    bulkSequence = sequence + 1;
  }

  /**
   * Whether many records were sent, and no answer since shows whether they arrived. Messages have
   * no records meanwhile. A peer that is only slow would get slower with each repetition.
   */
  boolean isBulkUnderWay() {
    return bulkSequence != 0;
  }

  /** Notes that a message with records of every origin goes now, and returns its number. */
  long sentAll(long tick, VectorTimestamp held, long own, boolean isCutShort) {
    isPullWanted = false;
    isBehind = isCutShort;
    return sentOwn(tick, held, own);
  }

  /** Notes that a message with own records only goes now, and returns its number. */
  long sentOwn(long tick, VectorTimestamp held, long own) {
    isInFlight = true;
    heldWhenSent = held;
    ownWhenSent = own;
    sentTick = tick;
    return ++sequence;
  }

  /**
   * Only the answer to the newest message ends the wait. What an older one reports is still true.
   */
  void answered(long answeredSequence) {
    hasAnswered = true;
    if (answeredSequence >= bulkSequence) {
      bulkSequence = 0;
    }
    if (answeredSequence == sequence) {
      isInFlight = false;
    }
  }
}
