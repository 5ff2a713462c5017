package grapevine.benchmark.evening;

import grapevine.common.region.Region;
import grapevine.ordering.BusinessDay;
import grapevine.ordering.marketplace.CourierFee;
import grapevine.ordering.marketplace.MarketplaceTerms;
import grapevine.ordering.marketplace.MarketplaceTerms.Party;
import grapevine.ordering.marketplace.SetMarketplaceTerms;
import grapevine.ordering.marketplace.TermsSchedule;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;

/** The terms and the times of the orders in the history for {@code --statements}. */
@NullMarked
final class MarketplaceMonth {
  /** Fixed, so that prepared data stays valid. It is too old for the takings to be read ahead. */
  static final YearMonth MEASURED = YearMonth.of(2025, 1);

  /** A statement also reads the cash of the next month, so this must be well before the other. */
  static final YearMonth WARM_UP = MEASURED.minusMonths(3);

  static final CourierFee COURIER_FEE =
      new CourierFee(Party.COURIER, SyntheticCountry.DELIVERY_FEE_PENCE);

  /** The warm-up has this many days of orders, and so has the month after the measured one. */
  private static final int EXTRA_DAYS = 3;

  /** No order is placed in a period's last hour, so that it is also delivered in the period. */
  private static final long CLOSED_MILLIS = TimeUnit.HOURS.toMillis(1);

  private MarketplaceMonth() {}

  static long firstMillis() {
    return startMillis(WARM_UP.atDay(1));
  }

  static SetMarketplaceTerms terms() {
    int commissionBasisPoints = 1_250;
    long perOrderPence = 20;
    MarketplaceTerms terms =
        new MarketplaceTerms(
            commissionBasisPoints, perOrderPence, Party.OPERATOR, Party.COURIER, Party.OPERATOR);
    return new SetMarketplaceTerms(
        null, new TermsSchedule.Period(WARM_UP.atDay(1).toString(), terms), null);
  }

  /** When each order is placed, the oldest first. All days are equally busy. */
  static long[] orderTimes(int ordersInMonth) {
    int days = MEASURED.lengthOfMonth();
    long extraOrders = (long) ordersInMonth * EXTRA_DAYS / days;
    LongStream warmUp = spread(extraOrders, WARM_UP, EXTRA_DAYS);
    LongStream measured = spread(ordersInMonth, MEASURED, days);
    LongStream after = spread(extraOrders, MEASURED.plusMonths(1), EXTRA_DAYS);
    return LongStream.concat(warmUp, LongStream.concat(measured, after)).toArray();
  }

  private static LongStream spread(long orders, YearMonth month, int days) {
    long fromMillis = startMillis(month.atDay(1));
    long lengthMillis = startMillis(month.atDay(1).plusDays(days)) - CLOSED_MILLIS - fromMillis;
    return LongStream.range(0, orders).map(i -> fromMillis + lengthMillis * i / orders);
  }

  private static long startMillis(LocalDate day) {
    return new BusinessDay(day, Region.byDefault().zone()).startMillis();
  }
}
