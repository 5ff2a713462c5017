package grapevine.frontend.api.mail;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.OperatorPermissions;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.mail.AccountMailKind;
import grapevine.ordering.mail.MailQuery;
import grapevine.ordering.notifications.Notification;
import grapevine.ordering.outbox.Action;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * {@code /v1/mails}: lets operators see the delivery status of recent emails and send a test email.
 */
record SentMailApi(ClusterEndpointWrapper calls, OperatorPermissions operators, EmailApi email) {

  void addTo(Router router) {
    router
        .bind("listSentMails", calls.endpoint(operators.office(SentMailApi::list)))
        .bind("sendTestMail", calls.firstWrite(this::test));
  }

  /**
   * @param orderId null for a mail that is about no order
   * @param nextAt null unless it waits for another try
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record Shown(
      String id,
      String kind,
      String orderId,
      Action.State state,
      String at,
      String nextAt,
      String note) {
    static Shown of(Action action, ApiCallContext call) {
      Optional<AccountMailKind> kind = AccountMailKind.in(action.task());
      return new Shown(
          action.task().id(),
          kind.map(Enum::name).orElseGet(() -> Notification.in(action.task()).occasion().name()),
          kind.isPresent() ? null : action.task().subject(),
          action.state(),
          Rfc3339.ofMillis(action.wantedAtMillis()),
          action.state() == Action.State.WANTED && action.failures() > 0
              ? Rfc3339.ofMillis(action.dueAtMillis())
              : null,
          call.translatedNote(action.note()));
    }
  }

  private static CompletableFuture<Reply> list(ApiCallContext call) {
    return call.ask(new MailQuery.ListMails()).thenApply(seen -> page(seen, call));
  }

  private CompletableFuture<Reply> test(ApiCallContext call) {
    operators.require(call);
    return email
        .mail(call, true)
        .thenCompose(done -> call.readBack(new MailQuery.ListMails()))
        .thenApply(seen -> page(seen, call));
  }

  private static Reply page(
      ApiCallContext.QueryResult<MailQuery.FoundMails> seen, ApiCallContext call) {
    return Reply.json(
        200,
        Map.of("items", seen.answer().mails().stream().map(mail -> Shown.of(mail, call)).toList()));
  }
}
