package grapevine.ordering;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import grapevine.ordering.state.Fact;
import grapevine.protocol.CallId;
import grapevine.protocol.LogRecord;
import java.io.IOException;

/**
 * The few fields of an operation that decide how it is indexed. Indexing skips all other fields, so
 * releases that understand different parts of an operation still index it in the same way. A field
 * that the operation lacks is null.
 */
public final class IndexedFields {
  private final CallId callId;
  private final long lamport;
  private String op;
  private String key;
  private String orderId;
  private String customerId;
  private String restaurantId;
  private String itemId;
  private String groupId;
  private String choiceId;
  private String heading;
  private String commandKind;
  private String courier;
  private String audience;
  private String deliveredBy;
  private String thread;
  private String inbox;
  private String tile;
  private String postcode;
  private String provider;
  private String person;
  private String email;
  private String tabletId;
  private Long placedAtMillis;
  private Long atMillis;
  private Long dueAtMillis;

  IndexedFields(JsonParser parser, LogRecord record) throws IOException {
    this.callId = record.callId();
    this.lamport = record.update().lamport();
    if (parser.nextToken() != JsonToken.START_OBJECT) {
      throw new IOException("no object");
    }
    for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
      parser.nextToken();
      read(name, parser);
    }
    if (parser.nextToken() != null) {
      throw new IOException("something follows the object");
    }
  }

  private void read(String name, JsonParser parser) throws IOException {
    switch (name) {
      case "op" -> op = parser.getValueAsString();
      case "key" -> key = text(parser);
      case "value" -> readValue(parser);
      case "kind" -> commandKind = parser.getValueAsString();
      case "orderId" -> orderId = parser.getValueAsString();
      case "customerId" -> customerId = parser.getValueAsString();
      case "restaurantId" -> restaurantId = parser.getValueAsString();
      case "itemId" -> itemId = parser.getValueAsString();
      case "groupId" -> groupId = text(parser);
      case "choiceId" -> choiceId = text(parser);
      case "heading" -> heading = text(parser);
      case "deliveredBy" -> deliveredBy = text(parser);
      case "thread" -> thread = parser.getValueAsString();
      case "inbox" -> inbox = parser.getValueAsString();
      case "tile" -> tile = text(parser);
      case "postcode" -> postcode = text(parser);
      case "person" -> person = text(parser);
      case "email" -> email = text(parser);
      case "tabletId" -> tabletId = text(parser);
      case "provider" -> provider = text(parser);
      case "placedAtMillis" -> placedAtMillis = parser.getLongValue();
      case "atMillis" -> atMillis = parser.getLongValue();
      case "dueAtMillis" -> dueAtMillis = parser.getLongValue();
      case "timing" -> readTiming(parser);
      default -> parser.skipChildren();
    }
  }

  /** Null if the value is not a string. */
  private static String text(JsonParser parser) throws IOException {
    String text = parser.hasToken(JsonToken.VALUE_STRING) ? parser.getText() : null;
    parser.skipChildren();
    return text;
  }

  /** Reads the value of a {@link Fact}. */
  private void readValue(JsonParser parser) throws IOException {
    if (!parser.hasToken(JsonToken.START_OBJECT)) {
      parser.skipChildren();
      return;
    }
    for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
      boolean isText = parser.nextToken() == JsonToken.VALUE_STRING;
      if (isText && name.equals("courier")) {
        courier = parser.getText();
      } else if (isText && name.equals("audience")) {
        audience = parser.getText();
      }
      parser.skipChildren();
    }
  }

  /** Reads the times of an order. */
  private void readTiming(JsonParser parser) throws IOException {
    if (!parser.hasToken(JsonToken.START_OBJECT)) {
      parser.skipChildren();
      return;
    }
    for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
      boolean isNumber = parser.nextToken() == JsonToken.VALUE_NUMBER_INT;
      if (isNumber && name.equals("dueAtMillis")) {
        dueAtMillis = parser.getLongValue();
      }
      parser.skipChildren();
    }
  }

  public CallId callId() {
    return callId;
  }

  public long lamport() {
    return lamport;
  }

  String op() {
    return op;
  }

  String key() {
    return key;
  }

  public String orderId() {
    return orderId;
  }

  public String customerId() {
    return customerId;
  }

  public String restaurantId() {
    return restaurantId;
  }

  public String itemId() {
    return itemId;
  }

  public String groupId() {
    return groupId;
  }

  public String choiceId() {
    return choiceId;
  }

  public String heading() {
    return heading;
  }

  public String commandKind() {
    return commandKind;
  }

  String courier() {
    return courier;
  }

  String audience() {
    return audience;
  }

  public String deliveredBy() {
    return deliveredBy;
  }

  public String thread() {
    return thread;
  }

  public String inbox() {
    return inbox;
  }

  public String tile() {
    return tile;
  }

  public String postcode() {
    return postcode;
  }

  public String provider() {
    return provider;
  }

  public String person() {
    return person;
  }

  public String email() {
    return email;
  }

  public String tabletId() {
    return tabletId;
  }

  public Long placedAtMillis() {
    return placedAtMillis;
  }

  public Long atMillis() {
    return atMillis;
  }

  /** When an order for later has to be seen. It is indexed under this time. */
  public Long dueAtMillis() {
    return dueAtMillis;
  }
}
