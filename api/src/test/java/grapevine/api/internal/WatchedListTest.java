package grapevine.api.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.ProtocolException;
import java.util.ArrayList;
import java.util.List;
import okio.Buffer;
import org.junit.jupiter.api.Test;

class WatchedListTest {
  private final List<JsonNode> seen = new ArrayList<>();
  private WatchedList list = new WatchedList(WatchTarget.offers(seen::add));

  @Test
  void an_order_goes_behind_the_one_that_is_named_or_else_first() throws IOException {
    apply("list", "{'watch':'offers','items':[{'id':'a'},{'id':'b'}],'more':false}");
    apply("order", "{'watch':'offers','after':null,'order':{'id':'c'}}");
    apply("order", "{'watch':'offers','after':'a','order':{'id':'d'}}");
    apply("order", "{'watch':'offers','after':'b','order':{'id':'e'}}");
    assertThat(ids()).containsExactly("ab", "cab", "cadb", "cadbe");
  }

  @Test
  void a_changed_order_replaces_the_old_one_and_can_move() throws IOException {
    apply("list", "{'watch':'offers','items':[{'id':'a'},{'id':'b'},{'id':'c'}],'more':false}");
    apply("order", "{'watch':'offers','after':'a','order':{'id':'b','status':'READY'}}");
    apply("order", "{'watch':'offers','after':'c','order':{'id':'a'}}");
    assertThat(ids()).containsExactly("abc", "abc", "bca");
    assertThat(seen)
        .as("pages that the watcher has got stay as they were")
        .extracting(page -> page.findValuesAsText("status").size())
        .containsExactly(0, 1, 1);
  }

  @Test
  void an_order_that_is_gone_leaves_and_a_new_list_replaces_everything() throws IOException {
    apply("list", "{'watch':'offers','items':[{'id':'a'},{'id':'b'}],'more':false}");
    apply("gone", "{'watch':'offers','id':'a'}");
    apply("list", "{'watch':'offers','items':[{'id':'c'}],'more':false}");
    assertThat(ids()).containsExactly("ab", "b", "c");
  }

  @Test
  void a_list_stays_cut_until_an_event_says_otherwise() throws IOException {
    apply("list", "{'watch':'offers','items':[{'id':'a'}],'more':true}");
    apply("gone", "{'watch':'offers','id':'a'}");
    apply("more", "{'watch':'offers','more':false}");
    assertThat(seen).extracting(WatchTarget::isCut).containsExactly(true, true, false);
  }

  @Test
  void unknown_events_and_those_of_other_watches_are_ignored() throws IOException {
    apply("list", "{'watch':'claimed','items':[{'id':'a'}],'more':false}");
    apply("weather", "{'watch':'offers','items':[{'id':'a'}]}");
    assertThat(seen).isEmpty();
  }

  @Test
  void a_change_that_does_not_fit_the_list_is_not_shown() throws IOException {
    apply("list", "{'watch':'offers','items':[{'id':'a'}],'more':false}");
    assertThatThrownBy(() -> apply("order", "{'watch':'offers','after':'x','order':{'id':'b'}}"))
        .isInstanceOf(ProtocolException.class);
    assertThat(ids()).containsExactly("a");
  }

  @Test
  void the_watcher_of_one_order_gets_the_order_and_no_page() throws IOException {
    list = new WatchedList(WatchTarget.order("a", seen::add));
    apply("list", "{'watch':'order:a','items':[{'id':'a','status':'PLACED'}],'more':false}");
    apply("order", "{'watch':'order:a','after':null,'order':{'id':'a','status':'READY'}}");
    assertThat(seen)
        .extracting(order -> order.path("status").asText())
        .containsExactly("PLACED", "READY");
  }

  @Test
  void messages_come_as_whole_pages() throws IOException {
    list = new WatchedList(WatchTarget.messages(true, seen::add));
    apply("messages", "{'watch':'messages:unread','items':[{'id':'m'}],'nextCursor':'c'}");
    assertThat(ids()).containsExactly("m");
    assertThat(WatchTarget.isCut(seen.get(0))).isTrue();
  }

  private void apply(String name, String data) throws IOException {
    String text = "event: " + name + "\ndata: " + data.replace('\'', '"') + "\n\n";
    list.apply(ServerEvent.read(new Buffer().writeUtf8(text)));
  }

  /** For each page, the ids of its orders as one word. */
  private List<String> ids() {
    return seen.stream().map(page -> String.join("", page.findValuesAsText("id"))).toList();
  }
}
