package grapevine.replica.provider;

/** Lets a worker thread wait. In tests, it moves their clock instead. */
interface Sleeper {
  void millis(long millis) throws InterruptedException;
}
