package grapevine.replica.provider;

/**
 * Puts a worker thread to sleep. Tests use an implementation that advances a fake clock instead.
 */
interface Sleeper {
  void millis(long millis) throws InterruptedException;
}
