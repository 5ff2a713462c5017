package grapevine.ordering.registry;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.OperationType;
import grapevine.ordering.OperationTypes;
import grapevine.ordering.access.GrantAccess;
import grapevine.ordering.access.KeepAccess;
import grapevine.ordering.access.RecordOldOperators;
import grapevine.ordering.access.RepeatRemovals;
import grapevine.ordering.accounts.AccountOperationTypes;
import grapevine.ordering.audit.AuditedOperation;
import grapevine.ordering.audit.RecordAction;
import grapevine.ordering.cluster.ClusterOperationTypes;
import grapevine.ordering.connections.BeginKeyChange;
import grapevine.ordering.connections.FinishKeyChange;
import grapevine.ordering.connections.SetMailServer;
import grapevine.ordering.connections.SetSafeguards;
import grapevine.ordering.connections.SetStripeConnection;
import grapevine.ordering.contacts.ContactOperationTypes;
import grapevine.ordering.deliveries.DeliveryOperationTypes;
import grapevine.ordering.erasure.ErasureOperationTypes;
import grapevine.ordering.limits.AddBlock;
import grapevine.ordering.limits.LiftBlock;
import grapevine.ordering.limits.SetUnpaidLimits;
import grapevine.ordering.mail.MailOperationTypes;
import grapevine.ordering.marketplace.SetMarketplaceTerms;
import grapevine.ordering.messages.MessageOperationTypes;
import grapevine.ordering.notifications.QueueNotifications;
import grapevine.ordering.notifications.QueueSurpriseAlert;
import grapevine.ordering.notifications.SaveSendCursor;
import grapevine.ordering.offers.SetOffer;
import grapevine.ordering.office.RecordConsentExport;
import grapevine.ordering.office.RecordDataExport;
import grapevine.ordering.office.RecordDateConfirmation;
import grapevine.ordering.office.RecordKitDownload;
import grapevine.ordering.orders.OrderOperationTypes;
import grapevine.ordering.outbox.OutboxOperationTypes;
import grapevine.ordering.payments.PaymentOperationTypes;
import grapevine.ordering.places.OpenDataOperationTypes;
import grapevine.ordering.restaurants.RestaurantOperationTypes;
import grapevine.ordering.restaurants.SetCatalogue;
import grapevine.ordering.reviews.AnswerReview;
import grapevine.ordering.reviews.WriteReview;
import grapevine.ordering.secondfactor.SecondFactorOperationTypes;
import grapevine.ordering.shops.ShopOperationTypes;
import grapevine.ordering.tablets.CheckPin;
import grapevine.ordering.tablets.PairTablet;
import grapevine.ordering.tablets.RecordLogPosition;
import grapevine.ordering.tablets.RemoveTablet;
import grapevine.ordering.tablets.SetPin;
import grapevine.ordering.takings.CashUpDay;
import grapevine.ordering.takings.HandInCash;
import grapevine.ordering.takings.ListEarlySale;
import grapevine.ordering.takings.MoveTillCash;
import grapevine.ordering.takings.RecordDiscrepancy;
import grapevine.ordering.takings.RecordLateCash;
import grapevine.ordering.takings.RecordLateSale;
import grapevine.ordering.takings.SettleDiscrepancy;
import grapevine.ordering.vouchers.EndVoucher;
import grapevine.ordering.vouchers.IssueVoucher;
import grapevine.ordering.webhooks.WebhookOperationTypes;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lists the operation types of all features. {@link OperationTypes} loads this list as a service.
 */
public final class AllOperations implements OperationTypes.Provider {
  @Override
  public List<OperationType> types() {
    return Stream.of(
            AccountOperationTypes.TYPES,
            RestaurantOperationTypes.TYPES,
            ShopOperationTypes.TYPES,
            OpenDataOperationTypes.TYPES,
            OutboxOperationTypes.TYPES,
            PaymentOperationTypes.TYPES,
            WebhookOperationTypes.TYPES,
            ContactOperationTypes.TYPES,
            OrderOperationTypes.TYPES,
            DeliveryOperationTypes.TYPES,
            List.of(SetUnpaidLimits.TYPE, AddBlock.TYPE, LiftBlock.TYPE),
            List.of(
                new OperationType("tell", QueueNotifications.class),
                new OperationType("queue-surprise-alert", QueueSurpriseAlert.class)
                    .since(FeatureLevel.SURPRISES),
                new OperationType("save-cursor", SaveSendCursor.class)),
            List.of(
                new OperationType("recorded", AuditedOperation.class),
                new OperationType("note-export", RecordDataExport.class),
                RecordConsentExport.TYPE),
            MailOperationTypes.TYPES,
            SecondFactorOperationTypes.TYPES,
            MessageOperationTypes.TYPES,
            ErasureOperationTypes.TYPES,
            List.of(WriteReview.TYPE, AnswerReview.TYPE),
            List.of(HandInCash.TYPE, MoveTillCash.TYPE, CashUpDay.TYPE),
            List.of(
                RecordDiscrepancy.TYPE,
                SettleDiscrepancy.TYPE,
                RecordLateCash.TYPE,
                ListEarlySale.TYPE,
                RecordLateSale.TYPE),
            List.of(
                PairTablet.TYPE,
                RemoveTablet.TYPE,
                RecordLogPosition.TYPE,
                SetPin.TYPE,
                CheckPin.TYPE),
            List.of(
                GrantAccess.TYPE, KeepAccess.TYPE, RecordOldOperators.TYPE, RepeatRemovals.TYPE),
            ClusterOperationTypes.TYPES,
            List.of(
                SetCatalogue.TYPE,
                SetMarketplaceTerms.TYPE,
                SetMailServer.TYPE,
                SetStripeConnection.TYPE,
                SetSafeguards.TYPE,
                BeginKeyChange.TYPE,
                FinishKeyChange.TYPE,
                RecordAction.TYPE,
                RecordDateConfirmation.TYPE,
                RecordKitDownload.TYPE),
            List.of(
                SetOffer.TYPE,
                new OperationType("issue-voucher", IssueVoucher.class),
                new OperationType("end-voucher", EndVoucher.class)))
        .flatMap(List::stream)
        .toList();
  }
}
