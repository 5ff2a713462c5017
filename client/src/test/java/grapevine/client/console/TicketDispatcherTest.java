package grapevine.client.console;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.json.ApiResponse;
import grapevine.client.json.Order;
import grapevine.client.json.Page;
import grapevine.client.ticket.PaperWidth;
import grapevine.client.ticket.PrinterPort;
import grapevine.client.ticket.TicketPrinter;
import grapevine.client.ticket.TicketRenderer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TicketDispatcherTest {
  @TempDir Path folder;

  private static Page<Order> page(String status, int quantity) {
    return new ApiResponse(
            """
        {"items":[{"id":"o-1","number":"KD 471","status":"%s",\
        "lines":[{"name":"Pie","quantity":%d}]}]}"""
                .formatted(status, quantity),
            false)
        .asPageOf(Order.class);
  }

  @SafeVarargs
  private String printed(Page<Order>... pages) throws IOException {
    Path file = folder.resolve("tickets");
    Files.deleteIfExists(file);
    try (TicketPrinter printer = new TicketPrinter(new PrinterPort.Local(file), problem -> {})) {
      TicketDispatcher printing =
          new TicketDispatcher(printer, new TicketRenderer(PaperWidth.MM_80), news -> {});
      for (Page<Order> page : pages) {
        Order order = page.items().get(0);
        if (order.isFinal()) {
          printing.ended(order);
        } else {
          printing.see(page);
        }
      }
    }
    return Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
  }

  @Test
  void an_order_is_printed_once_when_it_is_accepted() throws IOException {
    assertThat(printed(page("PLACED", 1), page("PLACED", 1))).isEmpty();
    String once = printed(page("PLACED", 1), page("ACCEPTED", 1));
    assertThat(once).contains("KD 471", "1 x Pie").doesNotContain("AGAIN");
    assertThat(printed(page("PLACED", 1), page("ACCEPTED", 1), page("PREPARING", 1)))
        .isEqualTo(once);
  }

  @Test
  void an_accepted_order_that_changes_is_printed_again_and_marked() throws IOException {
    assertThat(printed(page("PLACED", 1), page("ACCEPTED", 1), page("ACCEPTED", 2)))
        .contains("CHANGED", "NOW 2 x Pie (was 1)");
  }

  @Test
  void a_ticket_that_said_paid_is_printed_again_when_the_money_is_released() throws IOException {
    String released = "\"toCollectPence\":950,\"payment\":{\"method\":\"ONLINE\"}";
    for (String status : List.of("PREPARING", "READY")) {
      assertThat(
              printed(
                  page("PLACED", 1),
                  paying("ACCEPTED", "\"paid\":true"),
                  paying(status, released),
                  paying(status, released)))
          .containsSubsequence("PAID", "CHANGED", "NO LONGER PAID", "COLLECT ", "9.50 at the door")
          .containsOnlyOnce("CHANGED");
    }
  }

  private static Page<Order> paying(String status, String fields) {
    String order =
        "{\"id\":\"o-1\",\"number\":\"KD 471\",\"status\":\"" + status + "\"," + fields + "}";
    return new ApiResponse("{\"items\":[" + order + "]}", false).asPageOf(Order.class);
  }

  @Test
  void what_was_accepted_before_the_desk_opened_is_not_printed_again() throws IOException {
    assertThat(printed(page("ACCEPTED", 1), page("PREPARING", 1))).isEmpty();
  }

  @Test
  void an_order_that_the_cooks_know_gets_one_ticket_when_it_is_called_off() throws IOException {
    for (String known : List.of("ACCEPTED", "PREPARING", "READY")) {
      for (String end : List.of("CANCELLED", "REJECTED", "EXPIRED")) {
        assertThat(printed(page(known, 1), page(end, 1), page(end, 1)))
            .containsOnlyOnce("CANCELLED")
            .contains("KD 471");
      }
    }
    assertThat(printed(page("PLACED", 1), page("CANCELLED", 1))).isEmpty();
    assertThat(printed(page("READY", 1), page("COMPLETED", 1))).isEmpty();
  }

  @Test
  void a_cancellation_that_a_merge_undoes_is_taken_back_on_paper() throws IOException {
    for (String back : List.of("PREPARING", "READY")) {
      assertThat(printed(page("ACCEPTED", 1), page("CANCELLED", 1), page(back, 1), page(back, 1)))
          .containsSubsequence("CANCELLED", "NOT CANCELLED", "1 x Pie")
          .containsOnlyOnce("NOT CANCELLED");
    }
  }
}
