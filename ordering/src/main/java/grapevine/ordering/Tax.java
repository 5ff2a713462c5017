package grapevine.ordering;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Comparator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One of the taxes of a {@link TaxRate}, such as GST at 5 %. Taxes that differ in name or rate are
 * rounded and reported separately.
 *
 * @param name null if the owner has given none
 */
@NullMarked
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Tax(@Nullable String name, TaxRate percent) implements Comparable<Tax> {
  public static final int NAME_CHARS = 20;

  private static final Comparator<Tax> BY_NAME =
      Comparator.comparing(Tax::name, Comparator.nullsFirst(Comparator.<String>naturalOrder()))
          .thenComparing(Tax::percent);

  public Tax {
    if (name != null) {
      Bounds.required("name", name, NAME_CHARS);
    }
    Bounds.present("percent", percent);
    if (!percent.taxes().isEmpty()) {
      throw new IllegalArgumentException("percent must be a number");
    }
  }

  /** Its own name, or else the one that the region has for its tax. */
  public String nameOr(String usual) {
    return name == null ? usual : name;
  }

  @Override
  public int compareTo(Tax other) {
    return BY_NAME.compare(this, other);
  }
}
