package grapevine.replica.provider;

import grapevine.ordering.places.Postcode;

/**
 * Finds the place of a postcode. Blocks for up to two seconds, so never call it on the core's
 * thread.
 */
public interface PostcodeProvider {
  ProviderResult<ResolvedPostcode> resolve(Postcode postcode);
}
