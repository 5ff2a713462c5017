package grapevine.replica.provider;

import ch.poole.openinghoursparser.DateRange;
import ch.poole.openinghoursparser.DateWithOffset;
import ch.poole.openinghoursparser.Holiday;
import ch.poole.openinghoursparser.Month;
import ch.poole.openinghoursparser.Rule;
import java.util.List;

/**
 * Distinguishes OpenStreetMap opening-hours rules for special days, such as holidays, from the
 * regular weekly rules.
 */
final class OsmSpecialDays {
  /** A rule for longer than this is for a season, and then no week is ordinary. */
  private static final int DAYS_MAX = 14;

  private static final int DAYS_A_MONTH = 31;
  private static final List<Month> MONTHS = List.of(Month.values());

  private OsmSpecialDays() {}

  /** Whether the rule is only for public holidays or single dates, so that it changes no week. */
  static boolean isException(Rule rule) {
    if (rule.isFallBack() || rule.getYears() != null || rule.getWeeks() != null) {
      return false;
    }
    boolean isOnHolidays =
        arePublic(rule.getHolidays())
            // "PH,Su" also means each Sunday, but "PH Su" only one that is a holiday.
            && (rule.getDays() == null || !rule.getHolidays().get(0).getUseAsWeekDay());
    boolean isOnDates =
        rule.getDates() != null && rule.getDates().stream().allMatch(OsmSpecialDays::isShort);
    return isOnDates || (isOnHolidays && rule.getDates() == null);
  }

  /** Whether the rule is for each week of the year, and says nothing in words. */
  static boolean isWeekly(Rule rule) {
    return !rule.isFallBack()
        && rule.getComment() == null
        && (rule.getModifier() == null || rule.getModifier().getComment() == null)
        && rule.getYears() == null
        && rule.getWeeks() == null
        && rule.getDates() == null
        && (rule.getHolidays() == null || arePublic(rule.getHolidays()));
  }

  private static boolean arePublic(List<Holiday> holidays) {
    return holidays != null
        && holidays.stream().allMatch(holiday -> holiday.getType() == Holiday.Type.PH);
  }

  private static boolean isShort(DateRange range) {
    DateWithOffset first = range.getStartDate();
    DateWithOffset last = range.getEndDate();
    if (first.isOpenEnded() || range.getInterval() != 0) {
      return false;
    }
    if (last == null) {
      return first.getVarDate() != null || !first.undefinedDay();
    }
    boolean areDates =
        first.getMonth() != null
            && !first.undefinedDay()
            && !last.undefinedDay()
            && first.undefinedYear()
            && last.undefinedYear()
            && last.getVarDate() == null;
    return areDates && days(first, last) <= DAYS_MAX;
  }

  /** Too many by up to three days, because it counts 31 for each month. */
  private static int days(DateWithOffset first, DateWithOffset last) {
    int from = MONTHS.indexOf(first.getMonth());
    int to = last.getMonth() == null ? from : MONTHS.indexOf(last.getMonth());
    int between = (to - from) * DAYS_A_MONTH + last.getDay() - first.getDay();
    return 1 + Math.floorMod(between, MONTHS.size() * DAYS_A_MONTH);
  }
}
