package grapevine.frontend.api.accounts;

import grapevine.common.LruMaps;
import grapevine.frontend.http.Problem;
import grapevine.frontend.http.ProblemCode;
import grapevine.ordering.accounts.UniqueName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Limits failed logins per account and per IP address, to prevent password guessing. Each front end
 * counts failed logins separately. A login counts as failed until its result is known, so parallel
 * attempts cannot exceed the limit. Thread-safe.
 *
 * <p>A login counts twice. The count for the typed name or email address refuses openly, and does
 * not depend on any account. The count for the account joins its name and its address, and only
 * makes the password seem wrong, because an open refusal would show that the two belong together.
 *
 * <p>Anybody can use up those counts. So a device that has logged in before has a count of its own
 * instead.
 */
final class FailedLoginLimits {
  static final long WINDOW_MILLIS = TimeUnit.MINUTES.toMillis(15);
  static final int NAME_MAX = 10;

  /** Higher than for a name, because many people may share an address. */
  static final int ADDRESS_MAX = 100;

  static final int ENTRIES_MAX = 20_000;

  private static final String DEVICE = "device/";

  private final LongSupplier nowMillis;
  private final Map<String, Window> windows = LruMaps.map(ENTRIES_MAX);

  /** By the key of an account: that of the email address by which it was last tried. */
  private final Map<String, String> emailKeys = LruMaps.map(ENTRIES_MAX);

  /** No limit for addresses slows these down, so they must not push the other counts out. */
  private final Map<String, Window> deviceWindows = LruMaps.map(ENTRIES_MAX);

  private record Window(long sinceMillis, int failures) {}

  FailedLoginLimits(LongSupplier nowMillis) {
    this.nowMillis = nowMillis;
  }

  /**
   * Counts an attempt by a caller who is known to mean this account, and runs its check. Refuses
   * the attempt if there were too many.
   *
   * @param isRight judges the check's result. A check that fails is not counted
   */
  <T> CompletableFuture<T> attempt(
      String address, String name, Supplier<CompletableFuture<T>> check, Predicate<T> isRight) {
    return counted(address, List.of(keyOf(name), accountKey(name)), check, isRight);
  }

  /**
   * Like {@link #attempt}, but counts only against a device that has logged in to the account.
   *
   * @param sessionId that of the device's login, which may have logged out since
   */
  <T> CompletableFuture<T> attemptOnDevice(
      String sessionId, Supplier<CompletableFuture<T>> check, Predicate<T> isRight) {
    String key = DEVICE + sessionId;
    synchronized (this) {
      long now = nowMillis.getAsLong();
      require(key, NAME_MAX, now);
      add(key, now);
    }
    return check
        .get()
        .whenComplete(
            (result, failure) -> {
              if (failure != null || isRight.test(result)) {
                end(List.of(key), failure == null);
              }
            });
  }

  /**
   * Like {@link #attempt}, but counts only what was typed, whether or not an account has it. The
   * check has to pass each account through {@link #guess}.
   *
   * @param emailHash null if a name was typed
   */
  <T> CompletableFuture<T> login(
      String address,
      String name,
      String emailHash,
      Supplier<CompletableFuture<T>> check,
      Predicate<T> isRight) {
    String typed = emailHash == null ? keyOf(name) : emailKey(emailHash);
    return counted(address, List.of(typed), check, isRight);
  }

  /**
   * Counts a login's guess at an account's password, and runs its check.
   *
   * @param emailHash as in {@link #login}
   * @param check gets false if the account has had too many guesses, and must then give false
   */
  CompletableFuture<Boolean> guess(
      String name, String emailHash, Function<Boolean, CompletableFuture<Boolean>> check) {
    String key = accountKey(name);
    if (!admit(key, emailHash)) {
      return check.apply(false);
    }
    return check
        .apply(true)
        .whenComplete(
            (isRight, failure) -> {
              if (failure != null || isRight) {
                end(List.of(key), failure == null);
              }
            });
  }

  /** The account has a new password, so the wrong guesses at the old one no longer count. */
  synchronized void forgive(String name) {
    windows.remove(keyOf(name));
    windows.remove(accountKey(name));
    Optional.ofNullable(emailKeys.remove(accountKey(name))).ifPresent(windows::remove);
  }

  private <T> CompletableFuture<T> counted(
      String address,
      List<String> keys,
      Supplier<CompletableFuture<T>> check,
      Predicate<T> isRight) {
    String byAddress = "from/" + address;
    begin(keys, byAddress);
    return check
        .get()
        .whenComplete(
            (result, failure) -> {
              if (failure != null || isRight.test(result)) {
                end(keys, failure == null);
                takeBack(byAddress);
              }
            });
  }

  private synchronized void begin(List<String> keys, String byAddress) {
    long now = nowMillis.getAsLong();
    keys.forEach(key -> require(key, NAME_MAX, now));
    require(byAddress, ADDRESS_MAX, now);
    keys.forEach(key -> add(key, now));
    add(byAddress, now);
  }

  private synchronized boolean admit(String accountKey, String emailHash) {
    long now = nowMillis.getAsLong();
    if (emailHash != null) {
      emailKeys.put(accountKey, emailKey(emailHash));
    }
    if (isFull(windows.get(accountKey), NAME_MAX, now)) {
      return false;
    }
    add(accountKey, now);
    return true;
  }

  private synchronized void end(List<String> keys, boolean isRight) {
    keys.forEach(isRight ? key -> windowsOf(key).remove(key) : this::takeBack);
  }

  private Map<String, Window> windowsOf(String key) {
    return key.startsWith(DEVICE) ? deviceWindows : windows;
  }

  private static String accountKey(String name) {
    return "account/" + keyOf(name);
  }

  private static String emailKey(String emailHash) {
    return "email/" + emailHash;
  }

  private static String keyOf(String name) {
    return "name/" + UniqueName.parse(name).map(UniqueName::alike).orElse("");
  }

  private void require(String key, int max, long now) {
    Window window = windowsOf(key).get(key);
    if (!isFull(window, max, now)) {
      return;
    }
    long waitMillis = window.sinceMillis + WINDOW_MILLIS - now;
    long waitSeconds = TimeUnit.MILLISECONDS.toSeconds(waitMillis) + 1;
    throw Problem.of(ProblemCode.TOO_MANY_ATTEMPTS).withRetryAfterSeconds(waitSeconds).refused();
  }

  private void add(String key, long now) {
    Window window = windowsOf(key).get(key);
    windowsOf(key)
        .put(
            key,
            window == null || isOver(window, now)
                ? new Window(now, 1)
                : new Window(window.sinceMillis, window.failures + 1));
  }

  private synchronized void takeBack(String key) {
    Window window = windowsOf(key).get(key);
    if (window != null && window.failures > 0) {
      windowsOf(key).put(key, new Window(window.sinceMillis, window.failures - 1));
    }
  }

  private static boolean isFull(Window window, int max, long now) {
    return window != null && window.failures >= max && !isOver(window, now);
  }

  private static boolean isOver(Window window, long now) {
    return now < window.sinceMillis || now - window.sinceMillis >= WINDOW_MILLIS;
  }
}
