package grapevine.ordering.answer;

import grapevine.ordering.Attribution;
import grapevine.ordering.Postcode;
import grapevine.ordering.ProviderFact;
import grapevine.ordering.ProviderFact.AreaLoaded;
import grapevine.ordering.ProviderFact.PostcodeResolved;
import grapevine.ordering.ProviderFact.ProviderSilenced;
import grapevine.ordering.ProviderFact.RatingsLoaded;
import grapevine.ordering.ProviderFact.RestaurantFound;
import grapevine.ordering.Tile;
import grapevine.ordering.catalogue.Freshness;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.FiledUnder;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.OperationKind;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.ProviderFiling;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads the answers of providers from one committed state. */
final class ProviderReader {
  /** The most postcodes of one area that are read, to make suggestions. */
  private static final int LISTED = 500;

  private final CommittedState committed;
  private final Registers registers;

  ProviderReader(CommittedState committed) {
    this.committed = committed;
    this.registers = new Registers(committed);
  }

  Optional<AreaLoaded> area(Tile tile) throws CommittedState.Outdated {
    return newest(
        AreaLoaded.class, OperationKind.AREA_LOADED, tile.text(), area -> area.tile().equals(tile));
  }

  /** The last time when the agency was asked about a tile without the map. */
  Optional<RatingsLoaded> ratings(Tile tile) throws CommittedState.Outdated {
    return newest(
        RatingsLoaded.class,
        OperationKind.RATINGS_LOADED,
        tile.text(),
        ratings -> ratings.tile().equals(tile));
  }

  /** Whether the ratings were fetched recently, alone or together with the map. */
  boolean areRatingsFresh(Tile tile, long atMillis) throws CommittedState.Outdated {
    Optional<RatingsLoaded> alone = ratings(tile);
    return alone.filter(it -> areFresh(it.fetchedAtMillis(), atMillis)).isPresent()
        || area(tile)
            .filter(area -> area.sources().contains(Attribution.FSA.source()))
            .filter(area -> areFresh(area.fetchedAtMillis(), atMillis))
            .isPresent();
  }

  private static boolean areFresh(long fetchedAtMillis, long atMillis) {
    return Freshness.RATINGS.isFresh(fetchedAtMillis, atMillis);
  }

  Optional<RestaurantFound> restaurant(String id) throws CommittedState.Outdated {
    return newest(
        RestaurantFound.class,
        OperationKind.RESTAURANT_FOUND,
        id,
        found -> found.restaurantId().equals(id));
  }

  Optional<PostcodeResolved> postcode(Postcode postcode) throws CommittedState.Outdated {
    return newest(
        PostcodeResolved.class,
        OperationKind.POSTCODE_RESOLVED,
        postcode.text(),
        resolved -> resolved.postcode().equals(postcode));
  }

  Optional<ProviderSilenced> silenced(String provider) throws CommittedState.Outdated {
    return newest(
        ProviderSilenced.class,
        OperationKind.PROVIDER_SILENCED,
        provider,
        silenced -> silenced.provider().equals(provider));
  }

  /** The postcodes of an area, such as DH, that were resolved last. */
  List<PostcodeResolved> postcodes(String area) throws CommittedState.Outdated {
    List<PostcodeResolved> resolved = new ArrayList<>();
    for (OperationRow row :
        committed.newest(
            FiledUnder.AUDIENCE,
            ProviderFiling.postcodesOf(area),
            OperationKind.POSTCODE_RESOLVED,
            ListCursor.START,
            LISTED)) {
      row.as(PostcodeResolved.class).ifPresent(resolved::add);
    }
    return resolved;
  }

  private <T extends ProviderFact> Optional<T> newest(
      Class<T> type, OperationKind kind, String key, Predicate<T> isAsked)
      throws CommittedState.Outdated {
    return registers.newest(type, ProviderFiling.register(kind, key), kind, isAsked);
  }
}
