package grapevine.faults;

/** A limited resource that many clients compete for and only a few can get. */
enum ContestedResource {
  CLAIM("CLAIM_LOST", 1),
  NAME("NAME_TAKEN", 1),
  PORTION("SOLD_OUT", 10),
  QUARTER("QUARTER_FULL", 1);

  private final String lost;
  private final int winners;

  ContestedResource(String lost, int winners) {
    this.lost = lost;
    this.winners = winners;
  }

  /** Whether a call got the refusal that losers get. */
  boolean isLostBy(AttemptOutcome outcome) {
    return outcome.status() == 409 && outcome.code().equals(lost);
  }

  int winners() {
    return winners;
  }
}
