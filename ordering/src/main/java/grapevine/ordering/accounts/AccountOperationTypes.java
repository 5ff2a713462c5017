package grapevine.ordering.accounts;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.OperationType;
import java.util.List;

/** Lists the operation types of the package {@code accounts}. */
public final class AccountOperationTypes {
  public static final List<OperationType> TYPES =
      List.of(
          new OperationType("register-name", RegisterName.class),
          new OperationType("create-account", CreateAccount.class),
          new OperationType("delete-account", DeleteAccount.class),
          new OperationType("give-restaurant", SetRestaurantOwner.class),
          new OperationType("set-job", SetStaffRole.class).since(FeatureLevel.SIXTH),
          new OperationType("approve-courier", ApproveCourier.class).since(FeatureLevel.SIXTH),
          new OperationType("change-password", ChangePassword.class).since(FeatureLevel.SIXTH),
          new OperationType("issue-link", IssueLink.class).since(FeatureLevel.SIXTH),
          new OperationType("use-link", RedeemLink.class).since(FeatureLevel.SIXTH),
          new OperationType("end-reset-links", RevokeResetLinks.class).since(FeatureLevel.SEVENTH),
          new OperationType("withdraw-invitation", WithdrawInvitation.class)
              .since(FeatureLevel.SEVENTH),
          new OperationType("log-out-everywhere", LogOutEverywhere.class)
              .since(FeatureLevel.ACCESS_GRANTS),
          new OperationType("end-session", EndSession.class));

  private AccountOperationTypes() {}
}
