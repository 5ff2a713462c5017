package grapevine.ordering.mail;

import grapevine.common.Hash128;
import grapevine.ordering.ForcedState;
import grapevine.ordering.notifications.Notification;
import grapevine.ordering.outbox.Action;
import grapevine.ordering.outbox.Task;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The kinds of email that concern an account and not an order. The constants' names are stored on
 * disk, as the subjects of outbox tasks.
 */
public enum AccountMailKind {
  CONFIRM,
  RESET,
  /** In place of a reset link, for an address that is in question. */
  RESET_STOPPED,
  TEST,
  SECOND_FACTOR_ENROLLED,
  SECOND_FACTOR_REPLACED,
  SECOND_FACTOR_REMOVED,
  SECOND_FACTOR_RESET,
  RECOVERY_CODES_REPLACED,
  /** To a confirmed address that is being replaced or removed. */
  ADDRESS_CHANGED;

  /** Of the ids of its tasks. */
  public static final String PREFIX = "mail_";

  /** The same for each retry of the call. */
  public static String taskId(Hash128 call) {
    return PREFIX + call.hex();
  }

  /** Empty for a mail about an order. */
  public static Optional<AccountMailKind> in(Task task) {
    return Arrays.stream(values()).filter(each -> each.name().equals(task.subject())).findFirst();
  }

  /**
   * @param address its hash. If the person has another address by then, only a warning is sent
   * @param language null for English. The person stays last in the detail, where erasures look
   */
  void want(
      Hash128 call,
      String personId,
      String address,
      String language,
      long atMillis,
      ForcedState state) {
    Action.want(
        new Task(
            taskId(call),
            Task.Kind.MAIL,
            Notification.MAIL_SERVER,
            name(),
            address + " " + (language == null ? "" : language + " ") + personId),
        atMillis,
        state);
  }

  /** Does nothing if the account has confirmed no address. */
  public void wantAtConfirmedAddress(
      Hash128 call, String accountId, @Nullable String language, long atMillis, ForcedState state) {
    state
        .find(MailStorageSchema.confirmedKey(accountId), MailStorageSchema.ConfirmedAddress.class)
        .ifPresent(to -> want(call, accountId, to.address(), language, atMillis, state));
  }

  /** Whether an opt-out stops it. A warning about the account's security always goes. */
  boolean isStoppable() {
    return this == CONFIRM || this == TEST;
  }

  /** A warning goes to its address even if a thief replaces that before the mail has left. */
  boolean isWarning() {
    return switch (this) {
      case CONFIRM, RESET, RESET_STOPPED, TEST -> false;
      case SECOND_FACTOR_ENROLLED,
          SECOND_FACTOR_REPLACED,
          SECOND_FACTOR_REMOVED,
          SECOND_FACTOR_RESET,
          RECOVERY_CODES_REPLACED,
          ADDRESS_CHANGED ->
          true;
    };
  }

  static String addressOf(Task task) {
    return task.detail().split(" ", 2)[0];
  }

  static String personOf(Task task) {
    return task.detail().substring(task.detail().lastIndexOf(' ') + 1);
  }

  /** Null for English. */
  static String languageOf(Task task) {
    String[] parts = task.detail().split(" ", 3);
    return parts.length == 3 ? parts[1] : null;
  }
}
