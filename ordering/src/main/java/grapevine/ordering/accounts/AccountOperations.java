package grapevine.ordering.accounts;

import grapevine.ordering.OperationType;
import java.util.List;

/** The operations of this feature. */
public final class AccountOperations {
  public static final List<OperationType> TYPES =
      List.of(
          RegisterName.TYPE,
          CreateAccount.TYPE,
          DeleteAccount.TYPE,
          GiveRestaurant.TYPE,
          SetJob.TYPE,
          ApproveCourier.TYPE,
          ChangePassword.TYPE,
          IssueLink.TYPE,
          UseLink.TYPE,
          EndResetLinks.TYPE,
          EndSession.TYPE);

  private AccountOperations() {}
}
