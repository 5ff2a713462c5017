package grapevine.frontend.api.accounts;

import grapevine.frontend.api.BoundedTable;
import grapevine.frontend.http.Problem;
import grapevine.frontend.http.ProblemCode;
import grapevine.ordering.accounts.UniqueName;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpHeader;

/**
 * Limits failed logins, so that nobody can guess passwords. Each front end counts its own. A login
 * counts as failed until its result is known, so parallel attempts do not get past the limit.
 * Thread-safe.
 */
final class LoginAttempts {
  static final long WINDOW_MILLIS = TimeUnit.MINUTES.toMillis(15);
  static final int NAME_MAX = 10;

  /** Higher than for a name, because many people may share an address. */
  static final int ADDRESS_MAX = 100;

  static final int ENTRIES_MAX = 20_000;

  private final LongSupplier nowMillis;
  private final BoundedTable<Window> windows = new BoundedTable<>(ENTRIES_MAX);

  private record Window(long sinceMillis, int failures) {}

  /** How an attempt ended. NOT_TRIED means that an error came first. */
  enum End {
    RIGHT,
    WRONG,
    NOT_TRIED;

    static End of(boolean isRight, Throwable failure) {
      if (failure != null) {
        return NOT_TRIED;
      }
      return isRight ? RIGHT : WRONG;
    }
  }

  LoginAttempts(LongSupplier nowMillis) {
    this.nowMillis = nowMillis;
  }

  /** A login whose result is not known yet. */
  final class Attempt {
    private final String name;
    private final Map<String, Integer> limits;

    private Attempt(String name, Map<String, Integer> limits) {
      this.name = name;
      this.limits = limits;
    }

    void ended(End end) {
      synchronized (LoginAttempts.this) {
        if (end != End.WRONG) {
          limits.keySet().forEach(LoginAttempts.this::takeBack);
        }
        if (end == End.RIGHT) {
          windows.remove(name);
        }
      }
    }
  }

  /**
   * Counts a new attempt, or refuses it if there were too many.
   *
   * @param name empty if no account can have the name
   */
  synchronized Attempt begin(String address, Optional<UniqueName> name) {
    String byName = keyOf(name);
    Map<String, Integer> limits = new LinkedHashMap<>();
    limits.put(byName, NAME_MAX);
    limits.put("from/" + address, ADDRESS_MAX);
    long now = nowMillis.getAsLong();
    limits.forEach((key, max) -> require(key, max, now));
    limits.keySet().forEach(key -> add(key, now));
    return new Attempt(byName, limits);
  }

  /** The account has a new password, so the wrong guesses at the old one no longer count. */
  synchronized void forgive(Optional<UniqueName> name) {
    windows.remove(keyOf(name));
  }

  private static String keyOf(Optional<UniqueName> name) {
    return "name/" + name.map(UniqueName::alike).orElse("");
  }

  private void require(String key, int max, long now) {
    Window window = windows.get(key);
    if (window == null || window.failures < max || isOver(window, now)) {
      return;
    }
    long waitMillis = window.sinceMillis + WINDOW_MILLIS - now;
    long waitSeconds = TimeUnit.MILLISECONDS.toSeconds(waitMillis) + 1;
    throw Problem.of(ProblemCode.TOO_MANY_ATTEMPTS)
        .withHeader(new HttpField(HttpHeader.RETRY_AFTER, Long.toString(waitSeconds)))
        .refused();
  }

  private void add(String key, long now) {
    Window window = windows.get(key);
    windows.put(
        key,
        window == null || isOver(window, now)
            ? new Window(now, 1)
            : new Window(window.sinceMillis, window.failures + 1));
  }

  private void takeBack(String key) {
    Window window = windows.get(key);
    if (window != null && window.failures > 0) {
      windows.put(key, new Window(window.sinceMillis, window.failures - 1));
    }
  }

  private static boolean isOver(Window window, long now) {
    return now < window.sinceMillis || now - window.sinceMillis >= WINDOW_MILLIS;
  }
}
