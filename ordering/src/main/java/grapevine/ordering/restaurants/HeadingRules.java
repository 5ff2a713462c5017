package grapevine.ordering.restaurants;

import grapevine.ordering.Bounds;

/**
 * When the dishes under a heading can be ordered. The name matches every spelling of the heading
 * that has the same {@link MenuSorting#key}.
 */
public record HeadingRules(String name, Availability availability) {
  public HeadingRules {
    Bounds.required("name", name, Bounds.NAME_CHARS);
    Bounds.present("availability", availability);
  }
}
