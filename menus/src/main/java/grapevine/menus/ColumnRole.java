package grapevine.menus;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.List;
import java.util.Locale;

/** The role of a column in a menu file, such as name or price. */
public enum ColumnRole {
  NAME,
  PRICE,
  HEADING,
  DESCRIPTION,
  SIZE,
  DIET,
  ALLERGENS,
  /** Whether the dish is on the menu. */
  AVAILABLE,
  HOURS,
  SERVICES,
  /** The price for collection. */
  COLLECTION,
  /** Whether the dish is for adults only. */
  ADULTS,
  /** The dish's number on the menu, which is no article number. */
  NUMBER,
  /** What the cooks call the dish. */
  KITCHEN,
  /** Each cell lists the choices of an option, one of which a customer must take. */
  CHOICES,
  /** The dish's tax rate. */
  TAX,
  CURRENCY,
  OPTIONS,
  /** It ties rows together, or says which of them are dishes. */
  STRUCTURE;

  /** The uses for which an owner can choose the column. */
  static final List<ColumnRole> CHOOSABLE =
      List.of(
          NAME,
          PRICE,
          HEADING,
          DESCRIPTION,
          SIZE,
          DIET,
          ALLERGENS,
          AVAILABLE,
          HOURS,
          SERVICES,
          COLLECTION,
          ADULTS,
          NUMBER,
          KITCHEN,
          CHOICES,
          TAX);

  @JsonValue
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
