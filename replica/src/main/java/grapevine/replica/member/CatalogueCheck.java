package grapevine.replica.member;

import grapevine.database.DamagedRecordException;
import grapevine.ordering.migration.DemoEvidence;
import grapevine.ordering.places.OpenDataMode;
import grapevine.ordering.restaurants.CatalogueFact;
import grapevine.ordering.restaurants.SetCatalogue;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.CommittedStateSource;
import grapevine.protocol.Update;
import grapevine.replica.process.CatalogueFlags;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the cluster's {@link CatalogueFact} in line with this process's options, once after each
 * start. If another member changes the fact later, this one only says so, because two members with
 * different options would otherwise never stop. One thread calls {@link #look}; any thread may call
 * {@link #isPending}.
 */
@NullMarked
public final class CatalogueCheck {
  private static final Logger LOG = LoggerFactory.getLogger(CatalogueCheck.class);

  /** After an upgrade, a member without {@code --catalogue} lets those with it go first. */
  private static final int DEFAULT_AFTER_LOOKS = 3;

  /** Without a majority the fact cannot change, and the member takes calls all the same. */
  private static final long PENDING_LOOKS_MAX =
      Duration.ofSeconds(20).dividedBy(ReleaseMonitor.PAUSE_STARTING);

  private final CatalogueFlags flags;
  private final OpenDataMode providersAtStart;
  private final boolean isDemoIfNew;
  private final boolean isDemoAtStart;
  private final boolean isDatabaseNew;
  private final CommittedStateSource states;
  private Optional<CatalogueFact> seen;
  private boolean isSettled;
  private long looks;
  private volatile boolean isAwaited;

  /**
   * @param providers how this process uses providers while the cluster has stored nothing
   * @param launcherAsksForDemo from the settings of {@code launch.sh}, because an option would also
   *     change an existing cluster
   */
  public CatalogueCheck(
      CatalogueFlags flags,
      boolean launcherAsksForDemo,
      OpenDataMode providers,
      boolean isDatabaseNew,
      CommittedStateSource states) {
    this.flags = flags;
    this.providersAtStart = providers;
    this.isDatabaseNew = isDatabaseNew;
    this.states = states;
    seen = readAtStart(states, CatalogueFact::in);
    isDemoIfNew = flags.demo().orElse(launcherAsksForDemo);
    Optional<DemoEvidence> evidence =
        flags.demo().isPresent()
            ? Optional.empty()
            : readAtStart(states, CatalogueCheck::evidenceIn);
    isDemoAtStart = evidence.map(found -> !found.rulesOutDemo()).orElse(isDemoIfNew);
    boolean isContradicted = seen.isPresent() && change().isPresent();
    isAwaited = isDatabaseNew || isContradicted;
    if (isContradicted) {
      LOG.warn(
          "the cluster has {}, but this replica manager was started with {}: it changes that for"
              + " all members",
          describe(seen.get()),
          describe(change().orElseThrow()));
    } else if (seen.isPresent()) {
      LOG.info("the cluster has {}", describe(seen.get()));
    } else {
      evidence.ifPresent(CatalogueCheck::explainDefault);
    }
  }

  /** Empty if a row is damaged: only a replica manager that runs can have it repaired. */
  public static <T> Optional<T> readAtStart(
      CommittedStateSource states, CommittedStateSource.Reading<Optional<T>> reading) {
    try {
      return states.newest(reading);
    } catch (DamagedRecordException e) {
      LOG.error("cannot read the cluster's catalogue until a damaged row is repaired", e);
      return Optional.empty();
    }
  }

  /** Empty for a cluster without data. */
  private static Optional<DemoEvidence> evidenceIn(CommittedState state)
      throws CommittedState.Outdated {
    return state.sequence() == 0 ? Optional.empty() : Optional.of(DemoEvidence.in(state));
  }

  /** A new cluster is a real shop, unless an option or the launcher asks for the demo. */
  boolean isDemoIfNew() {
    return isDemoIfNew;
  }

  /** Whether this process shows the demo while the cluster has stored nothing. */
  public boolean isDemoAtStart() {
    return isDemoAtStart;
  }

  /** Whether calls must wait, because they would not be priced as the options say. */
  boolean isPending() {
    return isAwaited;
  }

  /** Returns the update to propose, if there is one. */
  Optional<Update> look() {
    Optional<CatalogueFact> stored = states.newest(CatalogueFact::in);
    if (!stored.equals(seen)) {
      seen = stored;
      announce(stored.orElseThrow());
    }
    Optional<SetCatalogue> change = isSettled ? Optional.empty() : change();
    if (change.isEmpty()) {
      isSettled = true;
      isAwaited = false;
      return Optional.empty();
    }
    if (++looks == PENDING_LOOKS_MAX) {
      isAwaited = false;
      LOG.warn(
          "{} is not in effect yet, because that needs a majority: start the other members",
          describe(change.get()));
    }
    boolean letsOthersGoFirst =
        seen.isEmpty() && !isDatabaseNew && flags.demo().isEmpty() && looks <= DEFAULT_AFTER_LOOKS;
    return letsOthersGoFirst ? Optional.empty() : change.map(SetCatalogue::toUpdate);
  }

  private Optional<SetCatalogue> change() {
    OpenDataMode providers =
        flags.providers().or(() -> seen.map(CatalogueFact::providers)).orElse(providersAtStart);
    return SetCatalogue.after(seen, isDemoWanted(), providers);
  }

  /**
   * Old data is the demo unless it rules that out. The first forced update of a new real shop rules
   * it out too, so a restart before the catalogue is stored changes nothing.
   */
  private boolean isDemoWanted() {
    return flags
        .demo()
        .or(() -> seen.map(CatalogueFact::demo))
        .orElseGet(() -> !states.newest(DemoEvidence::in).rulesOutDemo());
  }

  private static void explainDefault(DemoEvidence evidence) {
    if (evidence.rulesOutDemo()) {
      LOG.warn(
          "--catalogue is not given, and this is a real shop, because {}: the demo stays off",
          evidence.reason());
    } else if (!evidence.isDemo()) {
      LOG.warn(
          "--catalogue is not given, so this is the demo, although {}: for a real shop, restart"
              + " with --catalogue none (launch.sh: --no-demo)",
          evidence.reason());
    }
  }

  private void announce(CatalogueFact stored) {
    if (isSettled && change().isPresent()) {
      LOG.warn(
          "another member has changed the cluster to {}. The next start of this one changes it"
              + " back, unless you remove or correct its options",
          describe(stored));
    } else {
      LOG.info("the cluster now has {}", describe(stored));
    }
    if (stored.providers().asks() && !providersAtStart.asks()) {
      LOG.warn("this replica manager calls the providers only after its next start");
    }
  }

  private static String describe(CatalogueFact fact) {
    return describe(fact.demo(), fact.providers());
  }

  private static String describe(SetCatalogue change) {
    return describe(change.demo(), change.providers());
  }

  private static String describe(boolean isDemo, OpenDataMode providers) {
    return "--catalogue %s --providers %s"
        .formatted(isDemo ? "demo" : "none", providers.name().toLowerCase(Locale.ROOT));
  }
}
