package grapevine.frontend.password;

import de.mkammerer.argon2.Argon2Advanced;
import de.mkammerer.argon2.Argon2Factory;
import java.util.Arrays;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Computes Argon2id password hashes with the reference implementation, which is written in C. */
final class NativeArgon2id {
  private static final Logger LOG = LoggerFactory.getLogger(NativeArgon2id.class);

  /** So cheap that a test at each start costs nothing. */
  private static final Argon2id.Cost TRIAL = new Argon2id.Cost(8, 1, 1, 32);

  static final Argon2id LOADED = orJava(NativeArgon2id::load);

  private NativeArgon2id() {}

  /**
   * Returns the Java code if the library is missing for this system, may not be loaded from the
   * directory for temporary files, or gives other hashes.
   */
  static Argon2id orJava(Supplier<Argon2id> load) {
    try {
      Argon2id loaded = load.get();
      byte[] text = new byte[16];
      if (Arrays.equals(loaded.hash(text, text, TRIAL), Argon2id.IN_JAVA.hash(text, text, TRIAL))) {
        return loaded;
      }
      LOG.warn("Passwords are hashed in Java, which is slower: the native library is wrong");
    } catch (LinkageError | RuntimeException e) {
      LOG.warn("Passwords are hashed in Java, which is slower: {}", e.toString());
    }
    return Argon2id.IN_JAVA;
  }

  static Argon2id load() {
    Argon2Advanced library = Argon2Factory.createAdvanced(Argon2Factory.Argon2Types.ARGON2id);
    return (password, salt, cost) ->
        library.pbkdf(
            cost.iterations(),
            cost.memoryKib(),
            cost.parallelism(),
            password,
            salt,
            cost.hashBytes());
  }
}
