package grapevine.replica.opendata;

import grapevine.ordering.places.ProviderFact;
import grapevine.ordering.places.ProviderFact.Want;
import grapevine.ordering.places.ProviderWants;
import java.util.List;

/** A source of open data. Tests use a stub. */
public interface ProviderSource {
  boolean takes(Want want);

  /** Whether it may be asked at the moment. */
  default boolean isOn(ProviderWants known) {
    return true;
  }

  /** The provider that it asks first. */
  String provider();

  /**
   * Asks, and waits a limited time for the answer. Never throws because of what a provider does.
   *
   * @param known the facts that are already stored, which must not be lost
   */
  Fetched fetch(Want want, ProviderWants known);

  /** A provider was asked too often, and the whole cluster must not ask it for this long. */
  record Silence(String provider, long millis) {}

  /**
   * The result of a request.
   *
   * @param facts in the order in which they depend on one another; empty if there are none
   * @param silence the provider that must not be asked for a while, or null; there may still be
   *     facts from another provider
   * @param again whether the provider was not asked at all, but can be in a moment
   */
  record Fetched(List<ProviderFact> facts, Silence silence, boolean again) {
    static final Fetched NOTHING = new Fetched(List.of(), null, false);
    static final Fetched NOT_ASKED = new Fetched(List.of(), null, true);

    public Fetched {
      facts = List.copyOf(facts);
    }

    static Fetched of(List<? extends ProviderFact> facts) {
      return new Fetched(List.copyOf(facts), null, false);
    }

    static Fetched silenced(String provider, long millis) {
      return new Fetched(List.of(), new Silence(provider, millis), false);
    }
  }
}
