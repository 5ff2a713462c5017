package grapevine.client.text;

import grapevine.client.json.ApiResponse;
import grapevine.client.json.UnpaidLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** Formats the limits on unpaid orders, and the blocks of customers. */
@NullMarked
public final class BlockText {

  private record Block(String id, String orderNumber, String mode, int customers, String until) {}

  private record Blocks(List<Block> items) {}

  private record Blocked(Block block, List<String> endedOrderIds, List<String> keptOrderIds) {}

  private BlockText() {}

  public static List<String> limits(Screen screen, ApiResponse answer) {
    UnpaidLimits limits = answer.as(UnpaidLimits.class);
    Long total = limits.doorTotalPence();
    return List.of(
        "Open unpaid orders of one customer: "
            + Objects.toString(limits.perCustomer(), "unlimited"),
        "Of new customers with one number: " + Objects.toString(limits.perNumber(), "unlimited"),
        "Of new customers on one connection: " + Objects.toString(limits.perAddress(), "unlimited"),
        "Largest order at the door: " + (total == null ? "unlimited" : screen.money(total)));
  }

  public static List<String> blocked(Screen screen, ApiResponse answer) {
    Blocked blocked = answer.as(Blocked.class);
    List<String> lines = new ArrayList<>(lines(screen, blocked.block));
    lines.add("Orders rejected or cancelled: " + blocked.endedOrderIds.size());
    blocked.keptOrderIds.forEach(id -> lines.add("Paid or on its way, so still open: " + id));
    return lines;
  }

  public static List<String> blocks(Screen screen, ApiResponse answer) {
    List<Block> blocks = answer.as(Blocks.class).items;
    return blocks.isEmpty()
        ? List.of("Nobody is blocked.")
        : blocks.stream().flatMap(block -> lines(screen, block).stream()).toList();
  }

  private static List<String> lines(Screen screen, Block block) {
    return List.of(
        "The customer of %s%s: %s until %s"
            .formatted(
                block.orderNumber,
                block.customers > 1 ? " and " + (block.customers - 1) + " more" : "",
                block.mode.equals("REFUSE") ? "refused" : "online payment only",
                screen.formats().day(block.until)),
        "  block " + block.id);
  }
}
