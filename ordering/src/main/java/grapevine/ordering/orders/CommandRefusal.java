package grapevine.ordering.orders;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Why a command for an order changes nothing. The front end turns it into a problem of API v1.
 *
 * @param pointer the field that is wrong or missing; null if only the order's state is the cause
 * @param detail in English, which is its key in the catalogue. It can name {@code amount} and the
 *     values
 * @param amountPence null if the detail has no amount
 * @param leftPence what can still be refunded; null unless a refund is too large
 */
@NullMarked
@JsonInclude(JsonInclude.Include.NON_NULL)
public record CommandRefusal(
    Code code,
    @Nullable String pointer,
    String detail,
    Map<String, String> values,
    @Nullable Long amountPence,
    @Nullable Long leftPence) {

  /** The problem codes of the same names. */
  public enum Code {
    FIELD_INVALID,
    ILLEGAL_MOVE,
    ORDER_CHANGED,
    REFUND_TOO_LARGE
  }

  static CommandRefusal of(Code code, String detail) {
    return new CommandRefusal(code, null, detail, Map.of(), null, null);
  }

  public static CommandRefusal illegal(String detail) {
    return of(Code.ILLEGAL_MOVE, detail);
  }

  static CommandRefusal invalid(String pointer, String detail) {
    return of(Code.FIELD_INVALID, detail).at(pointer);
  }

  CommandRefusal at(String field) {
    return new CommandRefusal(code, field, detail, values, amountPence, leftPence);
  }

  CommandRefusal withAmount(long pence) {
    return new CommandRefusal(code, pointer, detail, values, pence, leftPence);
  }

  CommandRefusal leaving(long pence) {
    return new CommandRefusal(code, pointer, detail, values, amountPence, pence);
  }

  CommandRefusal with(Map<String, ?> named) {
    Map<String, String> texts = new TreeMap<>();
    named.forEach((name, value) -> texts.put(name, String.valueOf(value)));
    return new CommandRefusal(code, pointer, detail, texts, amountPence, leftPence);
  }
}
