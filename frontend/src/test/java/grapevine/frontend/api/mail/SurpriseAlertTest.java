package grapevine.frontend.api.mail;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.frontend.fake.Devices;
import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.FakeOutbox;
import grapevine.frontend.fake.OnlinePayments;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.StaffRole;
import grapevine.ordering.mail.ConfirmEmailAddress;
import grapevine.ordering.mail.Mail;
import grapevine.ordering.mail.MailPerformer;
import grapevine.ordering.mail.MailSender;
import grapevine.ordering.notifications.AfterReplicationPerformer;
import grapevine.ordering.notifications.Notification;
import grapevine.ordering.notifications.NotificationReader;
import grapevine.ordering.notifications.NotificationType;
import grapevine.ordering.orders.OrderNumber;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.outbox.Action;
import grapevine.ordering.outbox.AttemptResult;
import grapevine.ordering.outbox.Task;
import grapevine.ordering.payments.Refund;
import grapevine.ordering.state.CommittedStateSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A restaurant hears of each surprise from Stripe that waits to be settled. */
@NullMarked
class SurpriseAlertTest {
  private static final String ADDRESS = "owner@example.com";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  private final List<Mail> mails = new ArrayList<>();
  private final List<String> pushedTo = new ArrayList<>();
  private OnlinePayments payments;
  private FakeOutbox outbox;
  private Person owner;
  private String id = "";

  @BeforeEach
  void open() {
    payments = new OnlinePayments(frontEnd);
    MailSender sender =
        mail -> {
          mails.add(mail);
          return MailSender.Outcome.TAKEN;
        };
    outbox =
        frontEnd
            .cluster()
            .outbox(
                Map.of(
                    Task.Kind.MAIL,
                    new AfterReplicationPerformer(
                        new MailPerformer(sender, MailFixture.KEYS, true)),
                    Task.Kind.PUSH,
                    new AfterReplicationPerformer(this::push)));
    owner = Person.account(frontEnd, "owner", Role.RESTAURANT);
    frontEnd.cluster().give(FakeCluster.RESTAURANT, "owner");
    done(
        Person.account(frontEnd, "boss", Role.OPERATOR)
            .put(
                "/v1/settings",
                "{'publicUrl':'https://shop.example','mailFrom':'a@shop.example'}"));
    done(owner.put(MailFixture.EMAIL, MailFixture.body(ADDRESS)));
    frontEnd
        .cluster()
        .force(
            new ConfirmEmailAddress(
                "owner", MailFixture.KEYS.hashes(ADDRESS), frontEnd.nowMillis()));
    send();
    id = payments.held(Person.guest(frontEnd));
    frontEnd.cluster().move(id, OrderStatus.READY);
    payments.run();
  }

  @Test
  void the_owner_gets_one_mail_for_each_surprise_however_often_stripe_reports() {
    cancelRefund();
    send();

    assertThat(mails).hasSize(1);
    assertThat(mails.get(0).to()).isEqualTo(ADDRESS);
    assertThat(mails.get(0).subject())
        .isEqualTo("Check the refunds of order " + OrderNumber.of(id));
    assertThat(mails.get(0).text())
        .contains(
            done(owner.get("/v1/orders/" + id)).path("restaurantName").asText(),
            "automatic refunds wait",
            "https://shop.example/kitchen#/payments/" + FakeCluster.RESTAURANT);

    cancelRefund();
    send();
    assertThat(mails).isEmpty();

    settle();
    cancelRefund();
    send();
    assertThat(mails).hasSize(1);
  }

  @Test
  void the_devices_of_the_owner_and_managers_are_told_but_not_those_of_cooks() {
    subscribe(owner, "owner");
    subscribe(hire("meg", StaffRole.MANAGER), "manager");
    subscribe(hire("kim", StaffRole.COOK), "cook");

    cancelRefund();
    send();

    assertThat(pushedTo).containsExactlyInAnyOrder("owner", "manager");
  }

  @Test
  void a_settled_surprise_is_not_told_even_if_the_order_has_another_by_then() {
    subscribe(owner, "owner");
    cancelRefund();
    settle();
    send();
    assertThat(mails).isEmpty();
    assertThat(pushedTo).isEmpty();

    cancelRefund();
    settle();
    cancelRefund();
    send();
    assertThat(mails).hasSize(1);
    assertThat(pushedTo).hasSize(1);
  }

  private void cancelRefund() {
    var refunds =
        done(owner.post("/v1/orders/" + id + "/refunds", "{'pence':100,'reason':'Cold'}"))
            .at("/payment/refunds");
    payments.run();
    String refundId = refunds.get(refunds.size() - 1).path("id").asText();
    payments
        .provider()
        .endRefund(payments.statement(id).checkoutId(), refundId, Refund.State.CANCELLED);
    payments.ask(id);
  }

  private void settle() {
    String path = "/v1/orders/" + id + "/settlement";
    done(owner.post(path, done(owner.get(path)).at("/choices/0").toString()));
    payments.run();
  }

  private Person hire(String name, StaffRole job) {
    String link =
        "{'purpose':'STAFF','restaurantId':'%s','job':'%s'}".formatted(FakeCluster.RESTAURANT, job);
    String secret = done(owner.post("/v1/links", link)).path("secret").asText();
    Person hired = Person.account(frontEnd, name, Role.CUSTOMER);
    done(hired.post("/v1/links/use", "{'secret':'" + secret + "'}"));
    return hired;
  }

  private static void subscribe(Person who, String device) {
    String kitchen = ",'restaurantId':'" + FakeCluster.RESTAURANT + "'";
    done(who.post("/v1/push-subscriptions", Devices.of(device, "KITCHEN", kitchen)));
  }

  /** Forgets what was sent before, and sends what the outbox has. */
  private void send() {
    mails.clear();
    pushedTo.clear();
    outbox.run();
  }

  private AttemptResult push(Action action, CommittedStateSource states, long nowMillis) {
    Notification notification = Notification.in(action.task());
    states
        .newest(state -> NotificationReader.of(state).push(notification))
        .filter(any -> notification.occasion() == NotificationType.SURPRISE)
        .ifPresent(push -> pushedTo.add(push.to().push().endpoint().replaceFirst(".*/", "")));
    return AttemptResult.done(null);
  }
}
