package grapevine.menus;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.util.List;

/**
 * One dish, as read from a menu file.
 *
 * @param id null unless the file is a Grapevine export
 * @param section the menu heading above the dish, or null
 * @param pricePence the price of the cheapest size; an option has the surcharges of the other sizes
 * @param allergens null if the file does not declare them, which is not the same as none
 */
public record ImportedDish(
    @JsonInclude(Include.NON_NULL) String id,
    String section,
    String name,
    String description,
    int pricePence,
    boolean onMenu,
    List<String> diet,
    List<String> allergens,
    List<ImportedOption> options) {}
