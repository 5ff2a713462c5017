package grapevine.frontend.bundles;

import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.Json;
import java.util.ArrayList;
import java.util.List;

/** Writes a source map (ECMA-426), which tells a debugger where each line of a bundle is from. */
final class SourceMap {
  private static final String BASE64 =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

  private SourceMap() {}

  static String of(List<SourceLine> lines) {
    List<String> files = new ArrayList<>();
    StringBuilder mappings = new StringBuilder();
    int lastNumber = 0;
    for (SourceLine line : lines) {
      boolean isNextFile = !files.isEmpty() && !files.get(files.size() - 1).equals(line.file());
      if (files.isEmpty() || isNextFile) {
        files.add(line.file());
      }
      // The bundle's column, the file, its line and its column, each as the change from the last.
      for (int change : new int[] {0, isNextFile ? 1 : 0, line.number() - lastNumber, 0}) {
        appendVlq(mappings, change);
      }
      mappings.append(';');
      lastNumber = line.number();
    }
    ObjectNode map = Json.mapper().createObjectNode();
    map.put("version", 3)
        .put("sourceRoot", BundledPage.ASSETS)
        .put("mappings", mappings.toString());
    files.forEach(map.putArray("sources")::add);
    return Json.text(map);
  }

  /** The sign is the lowest bit. Each digit has five bits, and a sixth if another digit follows. */
  private static void appendVlq(StringBuilder mappings, int value) {
    int rest = value < 0 ? (-value << 1) | 1 : value << 1;
    do {
      int digit = rest & 31;
      rest >>>= 5;
      mappings.append(BASE64.charAt(rest > 0 ? digit | 32 : digit));
    } while (rest > 0);
  }
}
