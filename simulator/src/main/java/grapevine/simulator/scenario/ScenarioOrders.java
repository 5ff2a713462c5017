package grapevine.simulator.scenario;

import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.ordering.Answer;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.Operation;
import grapevine.ordering.Query;
import grapevine.ordering.accounts.NameKind;
import grapevine.ordering.accounts.RegisterName;
import grapevine.ordering.cluster.ChangeSettings;
import grapevine.ordering.cluster.RaiseFeatureLevel;
import grapevine.ordering.erasure.ErasureScope;
import grapevine.ordering.erasure.RequestErasure;
import grapevine.ordering.orders.ActorRole;
import grapevine.ordering.orders.OrderCommand;
import grapevine.ordering.orders.OrderCommandKind;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.QuotedLine;
import grapevine.protocol.CallId;
import grapevine.protocol.Payload;
import grapevine.simulator.client.Basket;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Creates real operations and queries from short keys: {@code pizza} places that order, and {@code
 * pizza/accept} is a command for it. All orders in a scenario belong to one default customer,
 * unless a command names a different one.
 */
final class ScenarioOrders {
  /** The id of the one erasure that a scenario can have. */
  static final String ERASURE = "erasure";

  static final String CUSTOMER = "g-customer";
  private static final long NOON_MILLIS = 1_700_000_000_000L;

  // Only accessed by call id, so its sequence does not matter.
  private final Map<CallId, String> keys = new LinkedHashMap<>();

  CallId callId(String key) {
    Hash128 hash = DerivedIds.callId(CUSTOMER, key);
    CallId callId = hash.toCallId();
    keys.put(callId, key);
    return callId;
  }

  /** For a call id that is not made from its key. */
  void name(CallId callId, String key) {
    keys.put(callId, key);
  }

  static long millisAt(long minute) {
    return NOON_MILLIS + 60_000 * minute;
  }

  String keyOf(CallId callId) {
    return keys.getOrDefault(callId, "?");
  }

  /** The keys that a text names. */
  List<String> keysIn(String text) {
    List<String> words = List.of(text.split("[^\\w/-]+", -1));
    return keys.values().stream().filter(words::contains).distinct().toList();
  }

  /** Creates an operation. Two front ends may choose different prices and times for one call. */
  Payload operation(String key, String customer, long pricePence, long minute) {
    long atMillis = millisAt(minute);
    String[] orderAndCommand = key.split("/", 2);
    return Payload.of(
        Json.bytes(
            orderAndCommand.length == 1
                ? place(key, customer, pricePence, atMillis)
                : command(
                    orderAndCommand[0],
                    OrderCommandKind.ofWord(orderAndCommand[1]).get(),
                    atMillis)));
  }

  private static Operation place(String key, String customer, long pricePence, long atMillis) {
    List<QuotedLine> lines = List.of(Basket.line("i1", key, 1, pricePence));
    return new Basket("r1", "The Restaurant", FulfilmentType.COLLECTION, lines)
        .order(orderId(key), customer, new Hash128(0, 1), atMillis, Basket.Extras.NONE);
  }

  private static Operation command(String order, OrderCommandKind kind, long atMillis) {
    ActorRole by = kind == OrderCommandKind.CANCEL ? ActorRole.CUSTOMER : ActorRole.RESTAURANT;
    return new OrderCommand(orderId(order), CUSTOMER, by, kind, null, atMillis);
  }

  /** Creates the forced update that registers a name. */
  Payload register(String name, String owner) {
    return Payload.of(Json.bytes(new RegisterName(NameKind.ACCOUNT, name, name, owner)));
  }

  /** Creates the forced update that raises the feature level. */
  Payload raise(int level) {
    return Payload.of(Json.bytes(new RaiseFeatureLevel(level)));
  }

  /** Creates the forced update that sets the retention period. */
  Payload keepForOneMonth() {
    return Payload.of(Json.bytes(ChangeSettings.ofRetention(1)));
  }

  /** Creates the forced update that begins to erase the customer. */
  Payload erase() {
    return Payload.of(
        Json.bytes(new RequestErasure(ERASURE, ErasureScope.ofGuest(CUSTOMER), NOON_MILLIS)));
  }

  String decided(Payload payload) {
    ForcedResult result = Json.read(payload.bytes(), ForcedResult.class);
    if (result.equals(ForcedResult.SUPERSEDED)) {
      return "overtaken";
    }
    return result instanceof ForcedResult.Done ? "yes" : "taken";
  }

  static String orderId(String key) {
    return DerivedIds.orderId(DerivedIds.callId(CUSTOMER, key));
  }

  Payload query(String key) {
    callId(key); // so that keyOf knows it
    return Payload.of(Json.bytes(new OrderQuery.GetOrder(orderId(key), CUSTOMER)));
  }

  /** Returns the key of the order that a query asks for. */
  String keyOf(Payload query) {
    OrderQuery.GetOrder asked = (OrderQuery.GetOrder) Json.read(query.bytes(), Query.class);
    Hash128 hash = DerivedIds.parseOrderId(asked.orderId()).orElseThrow();
    return keyOf(hash.toCallId());
  }

  String text(Payload payload) {
    Answer answer = Json.read(payload.bytes(), Answer.class);
    if (answer instanceof OrderQuery.FoundOrder found) {
      return found.order().lines().get(0).name()
          + " "
          + found.exactStatus().name()
          + " "
          + found.order().totalPence()
          + "p"
          + (found.order().settled() ? " settled" : "");
    }
    return ((Answer.NotFound) answer).code();
  }
}
