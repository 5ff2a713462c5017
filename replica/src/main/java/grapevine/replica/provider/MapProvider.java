package grapevine.replica.provider;

import grapevine.ordering.places.Postcode;
import grapevine.ordering.places.Tile;

/**
 * OpenStreetMap. Calls block for up to 30 seconds. Only one call is possible at a time, and calls
 * must be ten seconds apart. So use this only in the background.
 */
public interface MapProvider {
  ProviderResult<FoundArea> restaurants(Tile tile);

  ProviderResult<PostcodeAddresses> addresses(Postcode postcode);
}
