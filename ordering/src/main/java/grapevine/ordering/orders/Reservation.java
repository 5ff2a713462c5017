package grapevine.ordering.orders;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.vouchers.ReservedVoucher;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A stored fact: the stock, voucher use and time slot that an order reserved, and which of them it
 * still holds (invariant 31).
 *
 * @param turn how often it was adjusted
 * @param voucher null unless the order uses a voucher whose uses are counted
 * @param quarter null unless the order is counted for a {@link QuarterHour}
 * @param offers the uses of the restaurant's offers; empty, and then not written, if there are none
 * @param voucherCheck null, and then not written, if it has no uses. Also null for an older order
 *     until that is refunded, and {@code reserved} then says whether the uses count
 */
public record Reservation(
    int turn,
    ReservedResources reserved,
    String restaurantId,
    List<Portions> portions,
    ReservedVoucher voucher,
    Long quarter,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ReservedVoucher> offers,
    @JsonInclude(JsonInclude.Include.NON_NULL) VoucherCheck voucherCheck) {
  public Reservation(
      int turn,
      ReservedResources reserved,
      String restaurantId,
      List<Portions> portions,
      ReservedVoucher voucher,
      Long quarter,
      List<ReservedVoucher> offers) {
    this(turn, reserved, restaurantId, portions, voucher, quarter, offers, null);
  }

  public Reservation {
    portions = List.copyOf(portions);
    offers = offers == null ? List.of() : List.copyOf(offers);
  }

  /** The uses of its voucher and its offers. */
  List<ReservedVoucher> uses() {
    return Stream.concat(Stream.ofNullable(voucher), offers.stream()).toList();
  }

  /** Whether its {@link #uses} count against the limits now. */
  boolean holdsUses() {
    return voucherCheck == null ? reserved == ReservedResources.ALL : voucherCheck.areUsed();
  }

  Reservation with(VoucherCheck check) {
    return new Reservation(turn, reserved, restaurantId, portions, voucher, quarter, offers, check);
  }

  /**
   * @param stocktake how often the restaurant had set the dish's portions when these were taken; 0
   *     for a later day
   * @param laterDayMillis as in {@link OrderTiming}
   */
  public record Portions(
      String itemId,
      long count,
      int stocktake,
      @JsonInclude(JsonInclude.Include.NON_NULL) Long laterDayMillis) {
    private Portions withCount(long other) {
      return new Portions(itemId, other, stocktake, laterDayMillis);
    }
  }

  Reservation after(ReservedResources now) {
    return new Reservation(
        turn + 1, now, restaurantId, portions, voucher, quarter, offers, voucherCheck);
  }

  /** Portions from before a dish's last stocktake no longer count, so they are replaced. */
  Reservation plus(List<Portions> more) {
    Map<String, Portions> all = new LinkedHashMap<>();
    for (Portions each : Stream.concat(portions.stream(), more.stream()).toList()) {
      String key = each.itemId + " " + each.laterDayMillis;
      Portions earlier = all.get(key);
      long before = earlier != null && earlier.stocktake == each.stocktake ? earlier.count : 0;
      all.put(key, each.withCount(before + each.count));
    }
    return new Reservation(
        turn,
        reserved,
        restaurantId,
        List.copyOf(all.values()),
        voucher,
        quarter,
        offers,
        voucherCheck);
  }

  /** Whether any of its portions are only promised for a later day. */
  boolean hasPromises() {
    return portions.stream().anyMatch(each -> each.laterDayMillis != null);
  }

  Reservation withoutPromises() {
    List<Portions> taken = portions.stream().filter(each -> each.laterDayMillis == null).toList();
    return new Reservation(
        turn, reserved, restaurantId, taken, voucher, quarter, offers, voucherCheck);
  }

  Reservation withQuarter(long counted) {
    return new Reservation(
        turn, reserved, restaurantId, portions, voucher, counted, offers, voucherCheck);
  }

  /**
   * @param left by dish: how many portions the kitchen has left in the order
   */
  Reservation shortened(Map<String, Long> left) {
    List<Portions> fewer = new ArrayList<>();
    Map<String, Long> unassigned = new LinkedHashMap<>(left);
    for (Portions taken : portions) {
      long count = Math.min(taken.count, unassigned.getOrDefault(taken.itemId, taken.count));
      unassigned.computeIfPresent(taken.itemId, (same, before) -> before - count);
      fewer.add(taken.withCount(count));
    }
    return new Reservation(
        turn, reserved, restaurantId, fewer, voucher, quarter, offers, voucherCheck);
  }
}
