package grapevine.frontend.api;

import grapevine.common.InvalidJsonException;
import grapevine.common.Json;
import grapevine.frontend.http.ProblemCode;
import grapevine.ordering.Bounds;
import grapevine.ordering.accounts.Permission;
import grapevine.ordering.accounts.Session;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Who has given a command, on which tablet and when. A paired tablet says that in the header {@code
 * Grapevine-Tap} (T4). Without the header, it is the caller, now.
 *
 * @param author an account; or the tablet, if nobody had signed in
 * @param tablet its name; null unless a paired tablet is calling
 * @param atMillis by this front end's clock
 * @param isLate whether it has waited on its device, so that nobody is there to hear a refusal
 * @param isFromLog whether the header has said when it was
 * @param approval null unless the header has a PIN
 */
@NullMarked
public record Tap(
    String author,
    @Nullable String tablet,
    long atMillis,
    boolean isLate,
    boolean isFromLog,
    @Nullable Approval approval) {
  public static final String HEADER = "Grapevine-Tap";

  /** Longer than a move can be undone, and than a slow answer takes. */
  private static final long FRESH_MILLIS = TimeUnit.SECONDS.toMillis(10);

  private static final long AGE_MILLIS_MAX = TimeUnit.DAYS.toMillis(31);

  /**
   * The PIN with which a manager allows a refund or a correction. {@link PinCheck} checks it.
   *
   * @param manager whose PIN it is. That can also be a seller who takes money off their own sale
   */
  public record Approval(String manager, String pin) {
    @Override
    public String toString() {
      return "a PIN of " + manager;
    }
  }

  /**
   * A tablet measures a tap's age, which does not depend on the date that it is set to.
   *
   * @param atMillis only if the tablet has slept or its clock has changed since the tap
   * @param approver whose PIN it is; null if it is the author's
   */
  record Header(
      @Nullable String author,
      @Nullable Long agoMillis,
      @Nullable Long atMillis,
      @Nullable String pin,
      @Nullable String approver) {
    Header {
      Bounds.optional("approver", approver, Bounds.ID_CHARS);
      Bounds.optional("author", author, Bounds.ID_CHARS);
      author = author == null || author.isBlank() ? null : author;
      Bounds.optional("pin", pin, Bounds.ID_CHARS);
    }
  }

  /**
   * Call it when the caller is known to have an account. The header counts for the restaurant's
   * tablets, and for its managers, who send what a removed tablet has left (T2).
   */
  public static CompletableFuture<Tap> of(ApiCallContext call, String restaurantId) {
    String caller = CallerPermissions.requireAccount(call);
    String tablet = call.tablet().map(Session::name).orElse(null);
    long now = call.nowMillis();
    Header header = call.request().header(HEADER).map(Tap::parse).orElse(null);
    if (header == null) {
      return CompletableFuture.completedFuture(new Tap(caller, tablet, now, false, false, null));
    }
    String author = Objects.requireNonNullElse(header.author(), caller);
    // Only a tablet's requests have their PINs checked.
    Approval approval =
        header.pin() == null || tablet == null
            ? null
            : new Approval(Objects.requireNonNullElse(header.approver(), author), header.pin());
    Tap fresh = new Tap(author, tablet, now, false, header.agoMillis() != null, approval);
    long byAge = now - Math.max(0, Objects.requireNonNullElse(header.agoMillis(), 0L));
    long at = header.atMillis() != null && header.atMillis() <= now ? header.atMillis() : byAge;
    return CallerPermissions.require(
            call, tablet == null ? Permission.MANAGE : Permission.COOK, restaurantId)
        .thenApply(
            allowed -> {
              call.actFor(approval == null ? author : approval.manager());
              return fresh.at(at, now);
            });
  }

  /** A time that cannot be right comes from a wrong clock, and must not hide the tap. */
  public Tap at(long millis, long nowMillis) {
    boolean isPossible = millis <= nowMillis && millis >= nowMillis - AGE_MILLIS_MAX;
    long at = isPossible ? millis : nowMillis;
    return new Tap(author, tablet, at, millis < nowMillis - FRESH_MILLIS, isFromLog, approval);
  }

  /** Whether a paired tablet has made it. A manager sends what a removed one has left (T2). */
  public boolean isOfTablet() {
    return tablet != null || isFromLog;
  }

  @Override
  public String toString() {
    return "a tap by " + author;
  }

  private static Header parse(String json) {
    try {
      return Json.read(json, Header.class);
    } catch (InvalidJsonException e) {
      throw ProblemCode.BAD_REQUEST.refused(
          "The header Grapevine-Tap must be a JSON object with author, agoMillis, atMillis, pin or approver.");
    }
  }
}
