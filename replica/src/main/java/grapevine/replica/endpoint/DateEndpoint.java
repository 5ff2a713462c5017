package grapevine.replica.endpoint;

import grapevine.common.Json;
import grapevine.common.machine.DateStatus;
import grapevine.replica.erasure.DateKeeper;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.LocalDate;
import org.jspecify.annotations.NullMarked;

/** Says whether this replica manager trusts its clock, and takes an operator's confirmation. */
@NullMarked
public record DateEndpoint(DateKeeper dates) {
  void serve(HttpExchange exchange) throws IOException {
    if (exchange.request().getMethod().equals("PUT")) {
      exchange.readJson(body -> confirm(Json.read(body, DateStatus.Confirmation.class), exchange));
    } else {
      exchange.give(dates.status());
    }
  }

  private void confirm(DateStatus.Confirmation confirmation, HttpExchange exchange) {
    try {
      dates.confirm(LocalDate.EPOCH.plusDays(confirmation.epochDay()));
      exchange.give(dates.status());
    } catch (DateTimeException | ArithmeticException e) {
      exchange.refuse(400, "FIELD_INVALID", "epochDay is not a day of the calendar");
    } catch (IOException e) {
      exchange.refuse(503, "NOT_READY", "cannot save the date: check the disk");
    }
  }
}
