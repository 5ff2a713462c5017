package grapevine.menus;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.menus.ImportReport.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reads the JSON that a store's page at Uber Eats loads. It has dishes and prices, but only says
 * whether a dish has options. Uber Eats does not document it.
 */
@NullMarked
final class UberStorePageReader {
  private UberStorePageReader() {}

  static boolean wrote(JsonNode file) {
    return file.findValue("catalogSectionsMap") != null
        || file.findValue("standardItemsPayload") != null;
  }

  static void read(JsonNode file, ImportCollector findings) {
    List<JsonNode> sections = new ArrayList<>(file.findParents("payload"));
    // "Featured items" and other rows of pictures repeat the dishes of the real headings.
    sections.sort(Comparator.comparing(one -> one.path("type").asText().equals("HORIZONTAL_GRID")));
    Set<String> seen = new HashSet<>();
    for (JsonNode section : sections.isEmpty() ? List.of(file) : sections) {
      for (JsonNode list : section.findParents("catalogItems")) {
        JsonNode title = list.path("title");
        String heading =
            MenuTextCleaner.plain(LenientJson.raw(title.isObject() ? title.path("text") : title));
        for (JsonNode item : LenientJson.list(list.path("catalogItems"))) {
          String id = LenientJson.raw(item.path("uuid"));
          if (id == null || seen.add(id)) {
            dish(item, heading, findings).addTo(findings, PriceUnit.PENCE);
          } else {
            findings.unused(
                Kind.PART,
                findings.text(
                    "{{dish}} under {{heading}}", LenientJson.text(item, "title"), heading),
                null);
          }
        }
      }
    }
  }

  private static ImportedDishBuilder dish(
      JsonNode item, @Nullable String heading, ImportCollector findings) {
    ImportedDishBuilder dish = new ImportedDishBuilder(null);
    dish.name = LenientJson.text(item, "title");
    dish.section = heading;
    dish.description = LenientJson.text(item, "itemDescription");
    Boolean isSoldOut = item.path("isSoldOut").asBoolean() ? true : null;
    dish.terms = new ImportedTerms(null, null, null, null, null, null, isSoldOut);
    ParsedPrice price = LenientJson.hundredths(item.path("price"), findings.currencies);
    if (item.path("hasCustomizations").asBoolean()) {
      findings.unused(
          Kind.OPTION,
          findings.text("The options of {{dish}}, which the file does not list", dish.name),
          null);
      // Such a dish costs 0 if its sizes have the prices.
      price = item.path("price").asDouble() == 0 ? ParsedPrice.MISSING : price;
    }
    dish.addSize(null, null, price);
    return dish;
  }
}
