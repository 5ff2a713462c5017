package grapevine.ordering.mail;

import grapevine.ordering.Money;
import grapevine.ordering.cluster.Settings;
import grapevine.ordering.notifications.Notification;
import grapevine.ordering.notifications.NotificationType;
import grapevine.ordering.offers.AppliedOffer;
import grapevine.ordering.offers.Reward;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.orders.VatShare;
import grapevine.ordering.outbox.Action;
import grapevine.ordering.takings.Receipt;
import grapevine.ordering.text.TextCleaner;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Composes the email for one outbox task and one recipient. */
record MailComposer(Action action, Settings settings, Recipient to, MailTokensAndHashes keys) {

  /**
   * @param quotes whether the mail may have the restaurant's own words: its name, its phone, its
   *     dishes and its reason. Without them, somebody can choose no text but {@code replyTo}
   * @param replyTo the restaurant's address; null if it has stated none. An answer can quote the
   *     links. The order's link shows nothing that the restaurant lacks, and no link opens an
   *     account
   */
  Mail ofOrder(
      Notification notification, Order now, OrderStatusText news, boolean quotes, String replyTo) {
    NotificationType notificationType = notification.occasion();
    String name = quotes ? TextCleaner.plain(news.restaurantName()) : host(settings);
    String order = "Your order " + news.receipt().number();
    List<String> parts = new ArrayList<>();
    parts.add(
        order
            + " at "
            + name
            + " "
            + happened(notificationType)
            + "."
            + sequel(notificationType, news));
    if (notificationType.isAboutMoney()) {
      MoneyChangeText change = new MoneyChangeText(notification, now);
      parts.addAll(change.paragraphs(news.money()));
      change.reason().filter(any -> quotes).map(MailComposer::reason).ifPresent(parts::add);
    } else {
      if (news.reason() != null) {
        parts.add(quotes ? reason(news.reason()) : "You can see the reason on the order's page.");
      }
      Optional.ofNullable(news.expected()).ifPresent(parts::add);
      parts.add(news.money());
    }
    parts.add("See your order:\n" + link("order", keys.orderSecret(news.receipt().orderId())));
    if (quotes && news.phone() != null) {
      parts.add("Call the restaurant: " + TextCleaner.plain(news.phone()));
    }
    if (notificationType == NotificationType.PLACED
        || notificationType == NotificationType.SHORTENED) {
      parts.add(receipt(news.receipt(), quotes));
    }
    if (!to.isConfirmed(keys)) {
      parts.add(
          (quotes
                  ? "Is this your address? Then please confirm it:\n"
                  : "Confirm your address, and our emails will also name the restaurant and the dishes:\n")
              + confirmLink());
    }
    return stoppable(name, order + " " + happened(notificationType), parts, replyTo);
  }

  /** These have no Reply-To, because an answer would quote their secret links to a restaurant. */
  Mail of(AccountMailKind kind, String site) {
    return switch (kind) {
      case CONFIRM ->
          stoppable(
              site,
              "Confirm your email address",
              List.of(
                  "Somebody entered this address at "
                      + site
                      + ". If that was you, please confirm it:\n"
                      + confirmLink()),
              null);
      case RESET ->
          mail(
              site,
              "Choose a new password",
              List.of(
                  "Somebody asked to reset the password of your account \"%s\" at %s."
                      .formatted(to.accountName(), site),
                  "Choose a new password here. The link works once, for an hour:\n"
                      + settings.publicUrl()
                      + "/join#"
                      + keys.resetSecret(action.task().id()),
                  "If you did not ask to reset your password, ignore this email. Your password will not change."),
              null,
              null);
      case TEST ->
          stoppable(
              site,
              "A test of the mail server",
              List.of("An operator of " + site + " sent this test email. Sending email works."),
              null);
    };
  }

  private static String reason(String typed) {
    return "The reason given: " + TextCleaner.plain(typed);
  }

  private static String happened(NotificationType notificationType) {
    return switch (notificationType) {
      case PLACED -> "is placed";
      case REJECTED -> "was refused";
      case EXPIRED -> "was not answered in time";
      case CANCELLED -> "was cancelled";
      case DELIVERY_FAILED -> "could not be delivered";
      case RESUMED -> "goes ahead after all";
      case DELAYED -> "is delayed";
      case SHORTENED -> "has had dishes taken off";
      case REFUNDED -> "has a refund";
      case REFUND_FAILED -> "could not be refunded";
      default -> throw new IllegalArgumentException(notificationType + " is not mailed");
    };
  }

  private static String sequel(NotificationType notificationType, OrderStatusText news) {
    return switch (notificationType) {
      case PLACED ->
          news.receipt().status().equals(OrderStatus.PLACED.publicName())
              ? " Thank you. The restaurant has not accepted it yet. We will email you if it does not."
              : " Thank you.";
      case REJECTED, EXPIRED, CANCELLED -> " We are sorry: the food will not come.";
      case RESUMED -> " The kitchen had already started on it.";
      case REFUNDED -> "";
      default -> " We are sorry.";
    };
  }

  /** Without columns, because most programs show plain text in a proportional font. */
  private static String receipt(Receipt receipt, boolean quotes) {
    List<String> rows = new ArrayList<>();
    if (quotes) {
      Receipt.Seller seller = receipt.seller();
      Stream.of(seller.name(), seller.address())
          .filter(Objects::nonNull)
          .map(TextCleaner::plain)
          .forEach(rows::add);
      Optional.ofNullable(seller.vatNumber()).ifPresent(number -> rows.add("VAT number " + number));
      rows.add("");
      receipt.lines().forEach(line -> rows.add(row(dish(line), line.linePence())));
      rows.add("");
    }
    rows.add(row("Dishes", receipt.subtotalPence()));
    List<String> offDelivery = new ArrayList<>();
    if (quotes && !receipt.offers().isEmpty()) {
      for (AppliedOffer offer : receipt.offers()) {
        List<String> place = offer.type() == Reward.Type.FREE_DELIVERY ? offDelivery : rows;
        place.add(
            row("Discount (" + TextCleaner.plain(offer.name()) + ")", -offer.discountPence()));
      }
    } else {
      addIfAny(rows, "Discount", -receipt.discountPence());
    }
    addIfAny(rows, "Delivery", receipt.deliveryFeePence());
    rows.addAll(offDelivery);
    addIfAny(rows, "Service fee", receipt.serviceFeePence());
    addIfAny(rows, "Tip", receipt.tipPence());
    rows.add(row("Total", receipt.totalPence()));
    for (VatShare share : receipt.vat()) {
      if (share.percent() != null) {
        String label =
            "Includes VAT at " + share.percent() + " on " + Money.pounds(share.grossPence());
        rows.add(row(label, share.vatPence()));
      }
    }
    rows.add("");
    rows.add("Once the order is completed, you can print the receipt from its page.");
    return String.join("\n", rows);
  }

  private static String dish(Receipt.Line line) {
    List<String> details =
        Stream.concat(Stream.ofNullable(line.heading()), line.choices().stream()).toList();
    String name = line.name() + (details.isEmpty() ? "" : " (" + String.join(", ", details) + ")");
    return line.quantity() + " \u00d7 " + TextCleaner.plain(name);
  }

  private static void addIfAny(List<String> rows, String label, long pence) {
    if (pence != 0) {
      rows.add(row(label, pence));
    }
  }

  private static String row(String label, long pence) {
    return label + ": " + Money.pounds(pence);
  }

  private Mail stoppable(String fromName, String subject, List<String> parts, String replyTo) {
    String url = link("stop", keys.stopSecret(to.addressee(keys).hashes().mailbox()));
    List<String> all = new ArrayList<>(parts);
    all.add("Not you, or don't want these emails? Unsubscribe here:\n" + url);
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
        stopUrl);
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
