package grapevine.simulator.client;

/**
 * A group of people who deal with each other during the faults, and check the results afterwards.
 */
interface Workload {
  void begin();

  /** Begins nothing new. Operations under way still end. */
  void end();

  boolean isIdle();

  /**
   * Called after the faults: reads everything that this workload may rely on, which must be there.
   */
  void settle(Runnable whenDone);

  /** Checks the final state of each replica manager. */
  void inspect(FinalAnswers finalAnswers);
}
