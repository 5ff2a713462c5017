package grapevine.common.time;

import java.time.Instant;
import java.time.InstantSource;

/**
 * The two clocks of a process. The time of day can jump, so time limits use {@link #nanos}.
 * Thread-safe.
 */
public interface HostClock extends InstantSource {
  HostClock SYSTEM =
      new HostClock() {
        @Override
        public Instant instant() {
          return Instant.now();
        }

        @Override
        public long millis() {
          return System.currentTimeMillis();
        }

        @Override
        public long nanos() {
          return System.nanoTime();
        }
      };

  /** Never goes back. As with {@link System#nanoTime}, only differences have a meaning. */
  long nanos();
}
