package grapevine.client.text;

import grapevine.client.json.Members;
import grapevine.client.text.Table.Column;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Formats the members as one replica manager knows them. */
public final class MembersText {
  private MembersText() {}

  public static List<String> lines(Screen screen, Members page) {
    List<String> lines = new ArrayList<>();
    lines.add(
        page.majority()
            ? screen.good("A majority is there" + ledBy(page) + ": members can be changed")
            : screen.bad("No majority: members cannot be changed, but orders are still taken"));
    lines.add("");
    Table table =
        new Table(
            Column.left("Name"),
            Column.left("State"),
            Column.flexible("Address"),
            Column.left("Incarnation"),
            Column.right("Cut"),
            Column.right("Heard ms"));
    for (Members.Member member : page.members()) {
      boolean isAsked = member.name().equals(page.name());
      table.row(
          member.name(),
          member.state(),
          member.address(),
          member.incarnation(),
          Objects.toString(member.cut(), "-"),
          isAsked ? "asked" : Objects.toString(member.lastHeardMillis(), "-"));
    }
    lines.addAll(table.lines(screen));
    return lines;
  }

  private static String ledBy(Members page) {
    String leader = page.leader();
    return leader.isEmpty() ? "" : ", led by " + leader;
  }
}
