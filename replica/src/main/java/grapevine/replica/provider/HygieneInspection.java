package grapevine.replica.provider;

import grapevine.ordering.places.HygieneRating;

/**
 * The result of a food hygiene inspection at one business.
 *
 * @param place null when it is not published, as for caterers who work at home
 */
public record HygieneInspection(
    long fhrsId, String name, HygieneRating rating, Coordinates place) {}
