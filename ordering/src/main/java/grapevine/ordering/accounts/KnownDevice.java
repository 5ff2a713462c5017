package grapevine.ordering.accounts;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The logins that a browser or terminal has made. The device keeps this as a signed text, and shows
 * it at its next login. It replaces no password: it only gives the device its own count of wrong
 * passwords, so that a stranger's guesses cannot lock it out.
 *
 * @param logins the newest first, and at most one for each account
 */
@NullMarked
public record KnownDevice(List<Login> logins) {
  public static final KnownDevice NONE = new KnownDevice(List.of());

  /** The staff of a restaurant can share a computer. */
  static final int ACCOUNTS_MAX = 10;

  /** The fields are those of the login's {@link Session}. */
  public record Login(String accountId, String sessionId, @Nullable Integer passwordTurn) {}

  public KnownDevice {
    logins = List.copyOf(logins);
  }

  public KnownDevice with(Session session) {
    Login newest = new Login(session.accountId(), session.id(), session.passwordTurn());
    Stream<Login> others = logins.stream().filter(it -> !it.accountId.equals(newest.accountId));
    return new KnownDevice(Stream.concat(Stream.of(newest), others).limit(ACCOUNTS_MAX).toList());
  }

  /**
   * The device's last login to this account. It still counts after a logout, but not after a new
   * password or a logout everywhere, unless its own session has made that change.
   */
  public Optional<Login> loginTo(Account account) {
    return logins.stream()
        .filter(it -> it.accountId.equals(account.id()))
        .filter(it -> !account.standingOrFirst().hasEnded(it.sessionId, it.passwordTurn))
        .findFirst();
  }
}
