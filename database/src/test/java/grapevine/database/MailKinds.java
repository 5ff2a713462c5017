package grapevine.database;

import grapevine.common.Hash128;
import grapevine.ordering.CanonicalHash;
import grapevine.ordering.Operation;
import grapevine.ordering.Query;
import grapevine.ordering.mail.Addressee;
import grapevine.ordering.mail.AdmitMail;
import grapevine.ordering.mail.ConfirmAddress;
import grapevine.ordering.mail.Hindrance;
import grapevine.ordering.mail.MailKeys;
import grapevine.ordering.mail.MailQuery;
import grapevine.ordering.mail.NoteKeptBack;
import grapevine.ordering.mail.RequestMail;
import grapevine.ordering.mail.RequestReset;
import grapevine.ordering.mail.StopMail;
import java.util.List;
import java.util.Map;

/** How to make the operations of mail. */
final class MailKinds {
  private static final String GUEST = Samples.CUSTOMER;
  private static final String ACCOUNT = "a0";
  private static final MailKeys.Hashes HASHES = new MailKeys.Hashes("h", "m");

  private MailKinds() {}

  static void addTo(Map<Class<? extends Operation>, OperationKinds.Generator> all) {
    all.put(
        AdmitMail.class,
        (some, call) -> new AdmitMail("t", some.order(), "PLACED", to(), some.millis()));
    all.put(
        NoteKeptBack.class,
        (some, call) ->
            new NoteKeptBack(GUEST, "h", some.pick(List.of(Hindrance.values())), some.millis()));
    all.put(
        RequestMail.class,
        (some, call) -> new RequestMail(Hash128.of(call), to(), some.chance(0.5), some.millis()));
    all.put(
        RequestReset.class,
        (some, call) ->
            new RequestReset(
                Hash128.of(call),
                ACCOUNT,
                HASHES.address(),
                some.pick(Universe.LINKS),
                some.millis()));
    all.put(ConfirmAddress.class, (some, call) -> new ConfirmAddress(GUEST, HASHES, some.millis()));
    all.put(StopMail.class, (some, call) -> new StopMail("m", some.chance(0.8)));
  }

  /** Without it, no reset is mailed. */
  static Operation confirmed() {
    return new ConfirmAddress(ACCOUNT, HASHES, Universe.NOW);
  }

  static List<Query<?>> looks() {
    return List.of(
        new MailQuery.GetRecipient(GUEST),
        new MailQuery.GetRecipient(ACCOUNT),
        new MailQuery.GetOrderNews(CanonicalHash.orderId(Hash128.of(PaymentKinds.PAID))),
        new MailQuery.ListMails());
  }

  private static Addressee to() {
    return new Addressee(GUEST, HASHES, "n");
  }
}
