package grapevine.ordering.mail;

import grapevine.common.region.Translator;
import grapevine.ordering.TaxAmount;
import grapevine.ordering.cluster.Settings;
import grapevine.ordering.notifications.Notification;
import grapevine.ordering.notifications.NotificationType;
import grapevine.ordering.offers.AppliedOffer;
import grapevine.ordering.offers.Reward;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderNumber;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.orders.OrderTiming;
import grapevine.ordering.orders.TestOrders;
import grapevine.ordering.orders.VatShare;
import grapevine.ordering.outbox.Action;
import grapevine.ordering.takings.Receipt;
import grapevine.ordering.text.TextCleaner;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Composes the email for one outbox task and one recipient. */
record MailComposer(
    Action action,
    Settings settings,
    Recipient to,
    MailTokensAndHashes keys,
    Translator translator) {

  /**
   * How a customer writes to the restaurant. An answer can quote the mail's secret links, so it
   * goes only to the operator's own restaurant. Any other gets a new mail.
   *
   * @param email null if the restaurant has stated none
   */
  record RestaurantContact(String email, boolean isOwnedByOperator) {
    String replyTo() {
      return isOwnedByOperator ? email : null;
    }
  }

  /**
   * @param changes as in {@link OrderChangeText}
   * @param quotes whether the mail may have the restaurant's own words: its name, its phone, its
   *     dishes and its reason. If false, the mail has no text that a restaurant has written, so an
   *     owner cannot use it to send advertisements to strangers
   */
  Mail ofOrder(
      Notification notification,
      Order now,
      OrderStatusText news,
      List<String> changes,
      boolean quotes,
      RestaurantContact contact) {
    NotificationType notificationType = notification.occasion();
    String name = quotes ? TextCleaner.plain(news.restaurantName()) : host(settings);
    Map<String, String> order = Map.of("number", news.receipt().number(), "restaurant", name);
    List<String> parts = new ArrayList<>();
    if (now.test() != null) {
      parts.add(
          translator.text("TEST: this order is paid in Stripe’s test mode, and no money moves."));
    }
    parts.add(opening(notificationType, news, order));
    parts.addAll(changes);
    if (notificationType.isAboutMoney()) {
      MoneyChangeText change = new MoneyChangeText(notification, now, translator);
      parts.addAll(change.paragraphs(news.money()));
      change.reason().filter(any -> quotes).map(this::reason).ifPresent(parts::add);
    } else {
      if (news.reason() != null) {
        parts.add(
            quotes
                ? reason(news.reason())
                : translator.text("You can see the reason on the order's page."));
      }
      Optional.ofNullable(news.expected()).ifPresent(parts::add);
      parts.add(news.money());
    }
    String url = link("order", keys.orderSecret(news.receipt().orderId()));
    parts.add(translator.text("See your order:") + "\n" + url);
    if (quotes && news.phone() != null) {
      String phone = TextCleaner.plain(news.phone());
      parts.add(translator.text("Call the restaurant: {{phone}}", Map.of("phone", phone)));
    }
    whereToWrite(contact, quotes).ifPresent(parts::add);
    if (notificationType == NotificationType.PLACED
        || notificationType == NotificationType.CHANGED
        || notificationType == NotificationType.SHORTENED) {
      parts.add(receipt(news.receipt(), quotes));
    }
    if (!to.isConfirmed(keys)) {
      String invitation =
          quotes
              ? translator.text("Is this your address? Then please confirm it:")
              : translator.text(
                  "Confirm your address, and our emails will also name the restaurant and the dishes:");
      parts.add(invitation + "\n" + confirmLink());
    }
    return stoppable(
        name,
        TestOrders.label(now, subject(notificationType, order), translator),
        parts,
        contact.replyTo());
  }

  /** It has no link, because the order has no receipt to show. */
  Mail ofUnpaid(Order unpaid, boolean quotes, RestaurantContact contact) {
    String name = quotes ? TextCleaner.plain(unpaid.restaurantName()) : host(settings);
    Map<String, String> order = Map.of("number", OrderNumber.of(unpaid.id()), "restaurant", name);
    List<String> parts = new ArrayList<>();
    parts.add(
        translator.text(
            "Your order {{number}} at {{restaurant}} was not paid in time, so it was not placed, and the food will not come. You are welcome to order again.",
            order));
    whereToWrite(contact, quotes).ifPresent(parts::add);
    return stoppable(
        name,
        TestOrders.label(
            unpaid,
            translator.text("Your order {{number}} was not paid in time", order),
            translator),
        parts,
        contact.replyTo());
  }

  /** For the owner of a restaurant whose kitchen is absent. */
  Mail ofUnseen(Order order) {
    String name = TextCleaner.plain(order.restaurantName());
    Map<String, String> facts =
        Map.of(
            "number", OrderNumber.of(order.id()),
            "restaurant", name,
            "time", translator.clock(order.answerFromMillis() + OrderTiming.ANSWER_MILLIS_MAX));
    String kitchen =
        "/kitchen#/inbox/" + URLEncoder.encode(order.restaurantId(), StandardCharsets.UTF_8);
    return stoppable(
        name,
        TestOrders.label(
            order, translator.text("Nobody has seen order {{number}}", facts), translator),
        List.of(
            translator.text("No kitchen screen of {{restaurant}} is connected.", facts),
            translator.text(
                "Order {{number}} expires at {{time}}, and more may be waiting.", facts),
            translator.text("Open your kitchen:") + "\n" + settings.publicUrl() + kitchen),
        null);
  }

  /** For the owner of a restaurant whose order has a surprise from Stripe. */
  Mail ofSurprise(Order order) {
    String name = TextCleaner.plain(order.restaurantName());
    Map<String, String> facts = Map.of("number", OrderNumber.of(order.id()), "restaurant", name);
    String payments =
        "/kitchen#/payments/" + URLEncoder.encode(order.restaurantId(), StandardCharsets.UTF_8);
    return stoppable(
        name,
        TestOrders.label(
            order, translator.text("Check the refunds of order {{number}}", facts), translator),
        List.of(
            translator.text("Order {{number}} at {{restaurant}}.", facts)
                + " "
                + translator.text("Stripe’s refunds for this order differ from yours."),
            translator.text("Its automatic refunds wait until you or a manager settle this."),
            translator.text("Settle it here, and see whether other orders are waiting too:")
                + "\n"
                + settings.publicUrl()
                + payments),
        null);
  }

  /** These have no Reply-To, because an answer would quote their secret links to a restaurant. */
  Mail of(AccountMailKind kind, String site) {
    Map<String, String> at = Map.of("site", site);
    return switch (kind) {
      case CONFIRM ->
          stoppable(
              site,
              translator.text("Confirm your email address"),
              List.of(
                  translator.text(
                          "Somebody entered this address at {{site}}. If that was you, please confirm it:",
                          at)
                      + "\n"
                      + confirmLink()),
              null);
      case RESET ->
          mail(
              site,
              translator.text("Choose a new password"),
              List.of(
                  translator.text(
                      "Somebody asked to reset the password of your account \"{{account}}\" at {{site}}.",
                      Map.of("account", to.accountName(), "site", site)),
                  translator.text("Choose a new password here. The link works once, for an hour:")
                      + "\n"
                      + settings.publicUrl()
                      + "/join#"
                      + keys.resetSecret(action.task().id()),
                  translator.text(
                      "If you did not ask to reset your password, ignore this email. Your password will not change.")),
              null,
              null);
      case SECOND_FACTOR_ENROLLED ->
          warning(
              site,
              translator.text("Your account has a second factor"),
              translator.text(
                  "Your account \"{{account}}\" at {{site}} now needs a code from an authenticator app as well as its password.",
                  account(site)));
      case SECOND_FACTOR_REPLACED ->
          warning(
              site,
              translator.text("Your second factor was replaced"),
              translator.text(
                  "Your account \"{{account}}\" at {{site}} now takes its codes from another authenticator app. The old codes no longer work.",
                  account(site)));
      case SECOND_FACTOR_REMOVED ->
          warning(
              site,
              translator.text("Your second factor was removed"),
              translator.text(
                  "Your account \"{{account}}\" at {{site}} no longer needs a code. Its password is enough to log in.",
                  account(site)));
      case SECOND_FACTOR_RESET ->
          warning(
              site,
              translator.text("Your second factor was reset"),
              translator.text(
                  "An operator has reset the second factor of your account \"{{account}}\" at {{site}}. Log in with your password, and set up a new one.",
                  account(site)));
      case RECOVERY_CODES_REPLACED ->
          warning(
              site,
              translator.text("You have new recovery codes"),
              translator.text(
                  "Your account \"{{account}}\" at {{site}} has new recovery codes. The old ones no longer work.",
                  account(site)));
      case ADDRESS_CHANGED ->
          warning(
              site,
              translator.text("Your email address was changed"),
              translator.text(
                  "Your account \"{{account}}\" at {{site}} no longer uses this email address. Warnings and reset links will not come here any more.",
                  account(site)));
      case RESET_STOPPED ->
          mail(
              site,
              translator.text("We cannot send you a reset link"),
              List.of(
                  translator.text(
                      "Somebody asked to reset the password of your account \"{{account}}\" at {{site}}.",
                      Map.of("account", to.accountName(), "site", site)),
                  translator.text(
                      "The account has changed its password or logged out everywhere, and has not kept this email address since. Until it does, we send no reset links here."),
                  translator.text(
                      "If you know the password, log in and keep the address. Otherwise contact {{site}}, who can give you a reset link.",
                      at)),
              null,
              null);
      case TEST ->
          stoppable(
              site,
              translator.text("A test of the mail server"),
              List.of(
                  translator.text(
                      "An operator of {{site}} sent this test email. Sending email works.", at)),
              null);
    };
  }

  private Optional<String> whereToWrite(RestaurantContact contact, boolean quotes) {
    return Optional.ofNullable(contact.email())
        .filter(any -> quotes && contact.replyTo() == null)
        .map(
            email -> translator.text("Write to the restaurant: {{email}}", Map.of("email", email)));
  }

  private Map<String, String> account(String site) {
    return Map.of("account", to.accountName(), "site", site);
  }

  private Mail warning(String site, String subject, String news) {
    String advice =
        translator.text(
            "If you did not ask for this, somebody else may be using your account. Tell the site's operator at once, and change your password.");
    String forOperators =
        translator.text(
            "If you run the server yourself and cannot log in, run 'grapevine serve --reset-second-factor --reset-password' there.");
    return mail(site, subject, List.of(news, advice, forOperators), null, null);
  }

  private String reason(String given) {
    return translator.text(
        "The reason given: {{reason}}", Map.of("reason", TextCleaner.plain(given)));
  }

  private String subject(NotificationType notificationType, Map<String, String> order) {
    return switch (notificationType) {
      case PLACED -> translator.text("Your order {{number}} is placed", order);
      case REJECTED -> translator.text("Your order {{number}} was refused", order);
      case EXPIRED -> translator.text("Your order {{number}} was not answered in time", order);
      case CANCELLED -> translator.text("Your order {{number}} was cancelled", order);
      case DELIVERY_FAILED ->
          translator.text("Your order {{number}} could not be delivered", order);
      case RESUMED -> translator.text("Your order {{number}} goes ahead after all", order);
      case DELAYED -> translator.text("Your order {{number}} is delayed", order);
      case CHANGED -> translator.text("Your order {{number}} has changed", order);
      case REPRICED -> translator.text("Your order {{number}} has a new price", order);
      case SHORTENED -> translator.text("Your order {{number}} has had dishes taken off", order);
      case REFUNDED -> translator.text("Your order {{number}} has a refund", order);
      case REFUND_FAILED -> translator.text("Your order {{number}} could not be refunded", order);
      default -> throw new IllegalArgumentException(notificationType + " is not mailed");
    };
  }

  private String opening(
      NotificationType notificationType, OrderStatusText news, Map<String, String> order) {
    return switch (notificationType) {
      case PLACED ->
          news.receipt().status().equals(OrderStatus.PLACED.publicName())
              ? translator.text(
                  "Your order {{number}} at {{restaurant}} is placed. Thank you. The restaurant has not accepted it yet. We will email you if it does not.",
                  order)
              : translator.text(
                  "Your order {{number}} at {{restaurant}} is placed. Thank you.", order);
      case REJECTED ->
          translator.text(
              "Your order {{number}} at {{restaurant}} was refused. We are sorry: the food will not come.",
              order);
      case EXPIRED ->
          translator.text(
              "Your order {{number}} at {{restaurant}} was not answered in time. We are sorry: the food will not come.",
              order);
      case CANCELLED ->
          translator.text(
              "Your order {{number}} at {{restaurant}} was cancelled. We are sorry: the food will not come.",
              order);
      case DELIVERY_FAILED ->
          translator.text(
              "Your order {{number}} at {{restaurant}} could not be delivered. We are sorry.",
              order);
      case RESUMED ->
          translator.text(
              "Your order {{number}} at {{restaurant}} goes ahead after all. The kitchen had already started on it.",
              order);
      case DELAYED ->
          translator.text(
              "Your order {{number}} at {{restaurant}} is delayed. We are sorry.", order);
      case CHANGED ->
          translator.text("Your order {{number}} at {{restaurant}} has changed.", order);
      case REPRICED ->
          translator.text("Your order {{number}} at {{restaurant}} has a new price.", order);
      case SHORTENED ->
          translator.text(
              "Your order {{number}} at {{restaurant}} has had dishes taken off. We are sorry.",
              order);
      case REFUNDED ->
          translator.text("Your order {{number}} at {{restaurant}} has a refund.", order);
      case REFUND_FAILED ->
          translator.text(
              "Your order {{number}} at {{restaurant}} could not be refunded. We are sorry.",
              order);
      default -> throw new IllegalArgumentException(notificationType + " is not mailed");
    };
  }

  /** Without columns, because most programs show plain text in a proportional font. */
  private String receipt(Receipt receipt, boolean quotes) {
    String tax = translator.taxName();
    List<String> rows = new ArrayList<>();
    if (quotes) {
      Receipt.Seller seller = receipt.seller();
      Stream.of(seller.name(), seller.address())
          .filter(Objects::nonNull)
          .map(TextCleaner::plain)
          .forEach(rows::add);
      if (seller.vatNumber() != null) {
        rows.add(
            Translator.capitalised(
                translator.text(
                    "{{tax}} number {{number}}",
                    Map.of("tax", tax, "number", seller.vatNumber()))));
      }
      rows.add("");
      receipt.lines().forEach(line -> rows.add(row(dish(line), line.linePence())));
      rows.add("");
    }
    rows.add(row(translator.text("Dishes"), receipt.subtotalPence()));
    List<String> offDelivery = new ArrayList<>();
    if (quotes && !receipt.offers().isEmpty()) {
      for (AppliedOffer offer : receipt.offers()) {
        List<String> place = offer.type() == Reward.Type.FREE_DELIVERY ? offDelivery : rows;
        String label =
            translator.text("Discount ({{name}})", Map.of("name", TextCleaner.plain(offer.name())));
        place.add(row(label, -offer.discountPence()));
      }
    } else {
      addIfAny(rows, translator.text("Discount"), -receipt.discountPence());
    }
    addIfAny(rows, translator.text("Delivery_fee"), receipt.deliveryFeePence());
    rows.addAll(offDelivery);
    addIfAny(rows, translator.text("Service fee"), receipt.serviceFeePence());
    if (receipt.addedTax() != null) {
      receipt
          .addedTax()
          .taxes()
          .forEach(added -> rows.add(row(label(added, quotes), added.taxPence())));
    }
    addIfAny(rows, translator.text("Tip"), receipt.tipPence());
    rows.add(row(translator.text("Total"), receipt.totalPence()));
    for (VatShare share : receipt.vat()) {
      if (share.percent() != null && receipt.addedTax() == null) {
        String label =
            translator.text(
                "Includes {{tax}} at {{rate}} on {{amount}}",
                Map.of(
                    "tax", tax,
                    "rate", translator.percent(share.percent().percent()),
                    "amount", translator.money(share.grossPence())));
        rows.add(row(label, share.vatPence()));
      }
    }
    rows.add("");
    rows.add(
        translator.text("Once the order is completed, you can print the receipt from its page."));
    return String.join("\n", rows);
  }

  /** The name of a tax is one of the restaurant's own words. */
  private String label(TaxAmount added, boolean quotes) {
    String usual = Translator.capitalised(translator.taxName());
    String name = quotes ? added.tax().nameOr(usual) : usual;
    return TextCleaner.plain(name) + " " + translator.percent(added.percent().percent());
  }

  private static String dish(Receipt.Line line) {
    List<String> details =
        Stream.concat(Stream.ofNullable(line.heading()), line.choices().stream()).toList();
    String name = line.name() + (details.isEmpty() ? "" : " (" + String.join(", ", details) + ")");
    return line.quantity() + " \u00d7 " + TextCleaner.plain(name);
  }

  private void addIfAny(List<String> rows, String label, long pence) {
    if (pence != 0) {
      rows.add(row(label, pence));
    }
  }

  private String row(String label, long pence) {
    return translator.text(
        "{{label}}: {{amount}}", Map.of("label", label, "amount", translator.money(pence)));
  }

  private Mail stoppable(String fromName, String subject, List<String> parts, String replyTo) {
    String url = link("stop", keys.stopSecret(to.addressee(keys).hashes().mailbox()));
    List<String> all = new ArrayList<>(parts);
    all.add(translator.text("Not you, or don't want these emails? Unsubscribe here:") + "\n" + url);
    return mail(fromName, subject, all, replyTo, url);
  }

  private Mail mail(
      String fromName, String subject, List<String> parts, String replyTo, String stopUrl) {
    return new Mail(
        action.task().id(),
        action.wantedAtMillis(),
        settings.mailFrom(),
        fromName,
        to.email().email(),
        replyTo,
        subject,
        String.join("\n\n", parts) + "\n",
        stopUrl,
        translator.language().tag());
  }

  /** The page for an account asks for its password. */
  private String confirmLink() {
    String secret = keys.confirmSecret(to.email().person(), to.email().email());
    return link(to.accountName() == null ? "confirm" : "confirm-account", secret);
  }

  /** The secret stands behind the #, which browsers send to no server. */
  private String link(String view, String secret) {
    return settings.publicUrl() + "/mail#/" + view + "/" + secret;
  }

  static String host(Settings settings) {
    return URI.create(settings.publicUrl()).getHost();
  }
}
