package grapevine.client.text;

import grapevine.client.json.ApiResponse;
import java.util.ArrayList;
import java.util.List;

/** Formats the times for which a restaurant takes orders. */
public final class SlotText {
  record Slot(String at) {}

  private SlotText() {}

  /** The free times of a day, and the limit. */
  public static List<String> lines(Screen screen, ApiResponse answer) {
    record Day(String date, List<Slot> slots) {}
    Day day = answer.as(Day.class);
    List<String> lines =
        new ArrayList<>(
            day.slots.isEmpty()
                ? List.of("No orders are taken for " + day.date + ".")
                : screen.wrap(times(screen.formats(), day.slots)));
    lines.addAll(limit(screen, answer));
    return lines;
  }

  public static List<String> limit(Screen screen, ApiResponse answer) {
    record Limit(Integer perQuarter) {}
    Integer limit = answer.as(Limit.class).perQuarter;
    return screen.wrap(
        limit == null
            ? "There is no limit on orders per time slot."
            : "Orders per 15-minute slot: at most " + limit + ".");
  }

  /** As in "tomorrow 18:30, 18:45, 19:15": the day is named once. */
  static String times(RegionFormats formats, List<Slot> slots) {
    List<String> times = new ArrayList<>();
    String day = "";
    for (Slot slot : slots) {
      String time = formats.time(slot.at());
      String newDay = time.substring(0, time.lastIndexOf(' ') + 1);
      times.add(newDay.equals(day) ? time.substring(newDay.length()) : time);
      day = newDay;
    }
    return String.join(", ", times);
  }
}
