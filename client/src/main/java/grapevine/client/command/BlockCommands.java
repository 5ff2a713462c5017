package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.json.JsonCodec;
import grapevine.client.json.UnpaidLimits;
import grapevine.client.request.Requests;
import grapevine.client.text.BlockText;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The commands against false orders: limits on unpaid orders, and blocks of customers. */
@NullMarked
final class BlockCommands {
  private static final String UNLIMITED = "unlimited";

  private record BlockRequest(String mode, @Nullable List<String> alsoOrderIds) {}

  private record Relative(String id, String shared) {}

  private record Related(List<Relative> items) {}

  private BlockCommands() {}

  @Command(
      name = "limits",
      description = "Show or change the limits on unpaid orders.",
      footer = {
        "  grapevine limits RESTAURANT",
        "  grapevine limits RESTAURANT --per-address 60 --door-total 800",
        "",
        "Each limit can also be unlimited."
      })
  static void limits(
      @Option(
              names = "--per-customer",
              paramLabel = "N",
              description = "Open unpaid orders of one customer.")
          @Nullable String perCustomer,
      @Option(
              names = "--per-number",
              paramLabel = "N",
              description = "Those of new customers with one phone number.")
          @Nullable String perNumber,
      @Option(
              names = "--per-address",
              paramLabel = "N",
              description = "Those of new customers on one internet connection.")
          @Nullable String perAddress,
      @Option(
              names = "--door-total",
              paramLabel = "AMOUNT",
              description = "The largest order that is paid at the door.")
          @Nullable String doorTotal,
      @Mixin RestaurantSettingMixin setting) {
    boolean isChanged =
        Stream.of(perCustomer, perNumber, perAddress, doorTotal).anyMatch(Objects::nonNull);
    setting.showOrChange(
        "unpaid-limits",
        now -> {
          if (!isChanged) {
            return Optional.empty();
          }
          UnpaidLimits old = now.get().as(UnpaidLimits.class);
          return Optional.of(
              JsonCodec.write(
                  new UnpaidLimits(
                      limit(perCustomer, old.perCustomer(), BlockCommands::orders),
                      limit(perNumber, old.perNumber(), BlockCommands::orders),
                      limit(perAddress, old.perAddress(), BlockCommands::orders),
                      limit(
                          doorTotal,
                          old.doorTotalPence(),
                          typed -> setting.pence("--door-total", typed)))));
        },
        BlockText::limits);
  }

  @Command(
      name = "block",
      description = "Block an order's customer for a year, and reject their orders.",
      footer = {"  grapevine block ORDER", "  grapevine block KD 471 --online-only --same-address"})
  static void block(
      @Mixin OpenOrderArgument order,
      @Option(names = "--online-only", description = "Still let them order if they pay online.")
          boolean isOnlineOnly,
      @Option(
              names = "--same-address",
              description =
                  "Also the new customers whose open orders come from the same internet connection.")
          boolean withAddress,
      @Mixin ApiWriteMixin call) {
    call.run(
        api -> {
          String id = order.id(api);
          List<String> also =
              withAddress
                  ? api
                      .send(Request.get("/v1/orders/{id}/related", id))
                      .as(Related.class)
                      .items
                      .stream()
                      .filter(other -> !other.shared.isEmpty())
                      .map(Relative::id)
                      .toList()
                  : null;
          BlockRequest body = new BlockRequest(isOnlineOnly ? "ONLINE_ONLY" : "REFUSE", also);
          return api.send(Requests.move(id, "block", body).withKey(call.announceKey()));
        },
        BlockText::blocked);
  }

  @Command(
      name = "blocks",
      description = "List the blocks of customers, or lift one.",
      footer = {"  grapevine blocks RESTAURANT", "  grapevine blocks RESTAURANT --lift BLOCK"})
  static void blocks(
      @Mixin RestaurantArgument restaurant,
      @Option(names = "--lift", paramLabel = "BLOCK", description = "The id of the block to lift.")
          @Nullable String blockId,
      @Mixin ApiWriteMixin call) {
    if (blockId == null) {
      call.read(Requests.setting(restaurant.id(), "blocks"), BlockText::blocks);
    } else {
      call.write(
          Request.delete("/v1/restaurants/{id}/blocks/{block}", restaurant.id(), blockId),
          BlockText::blocks);
    }
  }

  private static @Nullable Long limit(
      @Nullable String typed, @Nullable Long old, Function<String, Long> parse) {
    if (typed == null) {
      return old;
    }
    return typed.equalsIgnoreCase(UNLIMITED) ? null : parse.apply(typed);
  }

  private static long orders(String typed) {
    if (!typed.matches("[0-9]{1,6}")) {
      throw new UsageException("a limit on orders must be a whole number or " + UNLIMITED);
    }
    return Long.parseLong(typed);
  }
}
