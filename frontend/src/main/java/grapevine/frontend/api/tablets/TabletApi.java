package grapevine.frontend.api.tablets;

import grapevine.common.LruMaps;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.CallerPermissions;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.ForcedCall;
import grapevine.frontend.api.PathIds;
import grapevine.frontend.http.Problem;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.accounts.Permission;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.Session;
import grapevine.ordering.accounts.SessionSigner;
import grapevine.ordering.accounts.Tablet;
import grapevine.ordering.restaurants.RestaurantQuery;
import grapevine.ordering.tablets.PairTablet;
import grapevine.ordering.tablets.PairedTablets;
import grapevine.ordering.tablets.RecordLogPosition;
import grapevine.ordering.tablets.RemoveTablet;
import grapevine.ordering.tablets.TabletQuery;
import grapevine.ordering.tablets.TabletReport;
import grapevine.ordering.text.TextCleaner;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** Pairs, lists and removes a restaurant's tablets, and takes their reports. Thread-safe. */
@NullMarked
public final class TabletApi {
  private static final int NAME_CHARS_MAX = 30;
  private static final int HEARD_MAX = 20_000;

  /** A tablet's credential ends when it is removed, and not by time. */
  private static final long SESSION_MILLIS = TimeUnit.DAYS.toMillis(36_500);

  /** An open page reports every 20 seconds. */
  private static final long SILENT_MILLIS = TimeUnit.SECONDS.toMillis(45);

  private final ClusterEndpointWrapper calls;
  private final SessionSigner signer;

  /** By tablet, its last report to this front end. The cluster stores only some of them. */
  private final Map<String, RecordLogPosition> heard = LruMaps.map(HEARD_MAX);

  public TabletApi(ClusterEndpointWrapper calls, SessionSigner signer) {
    this.calls = calls;
    this.signer = signer;
  }

  public void addTo(Router router) {
    router
        .bind("listTablets", calls.endpoint(this::list))
        .bind("pairTablet", calls.write(this::pair))
        .bind("removeTablet", calls.repeatableWrite(this::remove))
        .bind("reportTabletLog", calls.tabletReport(this::report));
  }

  record Pairing(String name) {
    Pairing {
      Bounds.present("name", name);
      name = Bounds.required("name", TextCleaner.line(name).strip(), NAME_CHARS_MAX);
    }
  }

  private record Credential(
      String id, String name, String restaurantId, String session, String pairedAt) {}

  private record Listed(
      String id,
      String name,
      String pairedAt,
      String heardAt,
      String completeAt,
      boolean mayHoldMore) {}

  private record Member(
      String name,
      boolean manages,
      boolean hasPin,
      boolean canApprove,
      boolean locked,
      boolean pinEnded) {}

  private record Listing(List<Listed> items, List<Member> people) {}

  private record Reported(
      long through, List<String> missing, String now, List<TabletQuery.Person> people) {}

  private CompletableFuture<Reply> list(ApiCallContext call) {
    return managed(call).thenCompose(restaurantId -> listing(call, restaurantId));
  }

  private CompletableFuture<Reply> pair(ApiCallContext call) {
    Pairing body = call.body(Pairing.class);
    String id = Tablet.idOf(call.callId());
    return managed(call)
        .thenCompose(
            restaurantId ->
                call.ask(new RestaurantQuery.GetRestaurant(restaurantId, call.nowMillis()))
                    .thenApply(
                        known -> new PairTablet(id, restaurantId, body.name(), call.nowMillis())))
        .thenCompose(
            pair ->
                call.force(call.callId(), call.requestHash(body), pair)
                    .thenApply(ruled -> credential(pair, ruled.result())));
  }

  private Reply credential(PairTablet pair, ForcedResult result) {
    if (result instanceof ForcedResult.NameTaken) {
      throw ProblemCode.NAME_TAKEN.refusedAt(
          "/name", "Another tablet has this name. Remove that one, or choose another name.");
    }
    if (result instanceof ForcedResult.StaffFull) {
      throw Problem.of(
              ProblemCode.STAFF_FULL,
              "A restaurant can have {{max}} tablets. Remove one first.",
              Map.of("max", PairedTablets.MAX))
          .refused();
    }
    ForcedCall.requireDone(result);
    String id = pair.tabletId();
    long now = pair.atMillis();
    Session session =
        new Session("s-" + id, id, pair.name(), Role.CUSTOMER, id, now, now + SESSION_MILLIS, null);
    return Reply.json(
        201,
        new Credential(
            id, pair.name(), pair.restaurantId(), signer.sign(session), Rfc3339.ofMillis(now)));
  }

  private CompletableFuture<Reply> remove(ApiCallContext call) {
    String id = call.request().capture(1);
    return managed(call)
        .thenCompose(
            restaurantId -> {
              if (!Tablet.isId(id) || id.length() > Bounds.ID_CHARS) {
                return listing(call, restaurantId);
              }
              RemoveTablet remove = new RemoveTablet(id, restaurantId);
              return ForcedCall.decide(call, remove, remove)
                  .thenRun(() -> calls.sessions().changed(id))
                  .thenCompose(done -> ApiCallContext.afterAWrite(listing(call, restaurantId)));
            });
  }

  private CompletableFuture<Reply> report(ApiCallContext call) {
    CallerPermissions.require(call, call.tablet().isPresent(), "Only a paired tablet can do this.");
    TabletReport report = call.body(TabletReport.class);
    String restaurantId = call.viewer().jobs().keySet().iterator().next();
    return call.ask(new TabletQuery.FindMissingSales(restaurantId, report.sales()))
        .thenCompose(
            missing ->
                call.ask(new TabletQuery.GetTablets(restaurantId))
                    .thenCompose(
                        seen -> accept(call, report, missing.answer().orderIds(), seen.answer())));
  }

  private CompletableFuture<Reply> accept(
      ApiCallContext call,
      TabletReport report,
      List<String> missing,
      TabletQuery.FoundTablets found) {
    // If it has just been removed, its next call learns that.
    RecordLogPosition stored =
        found.find(call.author()).orElseThrow(ProblemCode.NOT_ALLOWED::refused).position();
    RecordLogPosition next = report.next(stored, !missing.isEmpty(), call.nowMillis());
    heard.put(next.tabletId(), next);
    CompletableFuture<RecordLogPosition> durable =
        report.isWorthStoring(stored, next)
            ? call.update(report, next).thenApply(acknowledged -> next)
            : CompletableFuture.completedFuture(stored);
    return durable.thenApply(
        position ->
            Reply.json(
                200,
                new Reported(
                    position.through(),
                    missing,
                    Rfc3339.ofMillis(call.nowMillis()),
                    found.people())));
  }

  /** The restaurant of the path, if the caller manages it. */
  private static CompletableFuture<String> managed(ApiCallContext call) {
    String restaurantId = PathIds.restaurant(call.request());
    return CallerPermissions.require(call, Permission.MANAGE, restaurantId)
        .thenApply(allowed -> restaurantId);
  }

  private CompletableFuture<Reply> listing(ApiCallContext call, String restaurantId) {
    return call.show(
        new TabletQuery.GetTablets(restaurantId),
        found ->
            new Listing(
                found.tablets().stream().map(it -> listed(it, call.nowMillis())).toList(),
                found.people().stream().map(TabletApi::member).toList()));
  }

  private Listed listed(TabletQuery.Paired tablet, long nowMillis) {
    RecordLogPosition here = heard.getOrDefault(tablet.id(), tablet.position());
    RecordLogPosition last =
        here.atMillis() > tablet.position().atMillis() ? here : tablet.position();
    return new Listed(
        tablet.id(),
        tablet.name(),
        Rfc3339.ofMillis(tablet.pairedAtMillis()),
        Rfc3339.ofMillis(last.atMillis()),
        Rfc3339.ofMillis(last.completeAtMillis()),
        last.hasUnsentTaps() || nowMillis - last.atMillis() > SILENT_MILLIS);
  }

  private static Member member(TabletQuery.Person person) {
    return new Member(
        person.name(),
        person.manages(),
        person.pinCheck() != null,
        person.canApprove(),
        person.locked(),
        person.pinEnded() != null);
  }
}
