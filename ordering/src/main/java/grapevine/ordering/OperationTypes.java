package grapevine.ordering;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.DatabindContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.jsontype.impl.TypeIdResolverBase;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.accounts.AccountOperations;
import grapevine.ordering.cluster.ClusterOperations;
import grapevine.ordering.contacts.ContactOperations;
import grapevine.ordering.deliveries.DeliveryOperations;
import grapevine.ordering.erasure.ErasureOperations;
import grapevine.ordering.mail.MailOperations;
import grapevine.ordering.messages.MessageOperations;
import grapevine.ordering.office.RecordDataExport;
import grapevine.ordering.office.AuditedOperation;
import grapevine.ordering.orders.OrderOperations;
import grapevine.ordering.outbox.OutboxOperations;
import grapevine.ordering.payments.PaymentOperations;
import grapevine.ordering.places.OpenDataOperations;
import grapevine.ordering.restaurants.RestaurantOperations;
import grapevine.ordering.reviews.AnswerReview;
import grapevine.ordering.reviews.WriteReview;
import grapevine.ordering.shops.ShopOperations;
import grapevine.ordering.state.OperationKind;
import grapevine.ordering.notifications.SaveSendCursor;
import grapevine.ordering.notifications.QueueNotifications;
import grapevine.ordering.vouchers.EndVoucher;
import grapevine.ordering.vouchers.IssueVoucher;
import grapevine.ordering.webhooks.WebhookOperations;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The operations of all features. It tells Jackson their names. */
public final class OperationTypes extends TypeIdResolverBase {
  private static final long serialVersionUID = 1;

  public static final List<OperationType> ALL =
      Stream.of(
              AccountOperations.TYPES,
              RestaurantOperations.TYPES,
              ShopOperations.TYPES,
              OpenDataOperations.TYPES,
              OutboxOperations.TYPES,
              PaymentOperations.TYPES,
              WebhookOperations.TYPES,
              ContactOperations.TYPES,
              OrderOperations.TYPES,
              DeliveryOperations.TYPES,
              List.of(
                  new OperationType("tell", QueueNotifications.class).since(FeatureLevel.SIXTH),
                  new OperationType("save-cursor", SaveSendCursor.class).since(FeatureLevel.SEVENTH)),
              List.of(
                  new OperationType("recorded", AuditedOperation.class),
                  new OperationType("note-export", RecordDataExport.class).since(FeatureLevel.SIXTH)),
              MailOperations.TYPES,
              MessageOperations.TYPES,
              ErasureOperations.TYPES,
              List.of(WriteReview.TYPE, AnswerReview.TYPE),
              ClusterOperations.TYPES,
              List.of(
                  new OperationType("issue-voucher", IssueVoucher.class),
                  new OperationType("end-voucher", EndVoucher.class).since(FeatureLevel.SIXTH)))
          .flatMap(List::stream)
          .toList();

  private static final Map<String, OperationType> BY_NAME = by(OperationType::name);
  private static final Map<Class<?>, OperationType> BY_CLASS = by(OperationType::type);
  private static final Map<Long, OperationKind> KINDS =
      Stream.concat(Stream.of(OperationKind.FACT), ALL.stream().map(OperationType::kind))
          .distinct()
          .collect(Collectors.toMap(OperationKind::number, kind -> kind));

  public static Optional<OperationType> named(String name) {
    return Optional.ofNullable(BY_NAME.get(name));
  }

  public static OperationType of(Class<?> type) {
    return Objects.requireNonNull(BY_CLASS.get(type), "its feature does not list this operation");
  }

  /** Returns {@link OperationKind#IGNORED} for an unknown number. */
  public static OperationKind kind(long number) {
    return KINDS.getOrDefault(number, OperationKind.IGNORED);
  }

  @Override
  public String idFromValue(Object operation) {
    return idFromValueAndType(operation, operation.getClass());
  }

  @Override
  public String idFromValueAndType(Object operation, Class<?> type) {
    return of(type).name();
  }

  @Override
  public JavaType typeFromId(DatabindContext context, String name) {
    return named(name).map(found -> context.constructType(found.type())).orElse(null);
  }

  @Override
  public JsonTypeInfo.Id getMechanism() {
    return JsonTypeInfo.Id.CUSTOM;
  }

  /** Throws if two operations have the same key. */
  private static <K> Map<K, OperationType> by(Function<OperationType, K> key) {
    return ALL.stream().collect(Collectors.toMap(key, type -> type));
  }
}
