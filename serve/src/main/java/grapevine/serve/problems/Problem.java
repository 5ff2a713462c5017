package grapevine.serve.problems;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.region.Language;
import grapevine.common.region.Phrase;
import org.jspecify.annotations.Nullable;

/**
 * Something that the operator has to mend.
 *
 * @param code the name of a {@link Code}; a machine with a newer release may send others
 * @param subject what tells it from others with the same code, such as m2; else null
 * @param machine the only one that can see it; null if all can
 * @param since an ISO time
 * @param message what is wrong
 * @param advice one sentence that says what to do
 * @param wording for readers of other languages; null once the language is chosen
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record Problem(
    String code,
    Severity severity,
    @Nullable String subject,
    @Nullable String machine,
    String since,
    String message,
    String advice,
    @Nullable Wording wording) {
  /**
   * @param advice null if it is the message's last sentence
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Wording(Phrase message, @Nullable Phrase advice) {}

  public enum Severity {
    /** Orders, money or data are at risk. The operator is alerted. */
    SERIOUS,
    WARNING
  }

  /** Programs rely on these names. */
  public enum Code {
    SHOP_NOT_RUNNING,
    BEHIND_BACKUPS,
    SERVER_CLONED,
    MACHINE_DOWN,
    MACHINE_CUT_OFF,
    NO_BACKUP,
    KIT_NOT_SAVED,
    BACKUP_ON_SAME_DISK,
    BACKUP_FAILED,
    BACKUP_OLD,
    BACKUPS_UNREACHABLE,
    BACKUP_EXPIRY_FAILED,
    OLD_BACKUPS_REMAIN,
    REVOCATION_UNFINISHED,
    DRILL_FAILED,
    DRILL_OLD,
    DISK_ALMOST_FULL,
    CERTIFICATE_NOT_RENEWED,
    NAME_LEADS_ELSEWHERE,
    MAIL_FAILING,
    MAIL_DROPPED,
    STRIPE_FAILING,
    STRIPE_TEST_MODE,
    ERASURE_STUCK,
    ERASURE_WAITS_FOR_COPY,
    OLD_DATA_EXPIRES,
    UPGRADE_STUCK,
    UPGRADE_FAILED,
    UPGRADE_OVERDUE,
    RESTART_OVERDUE,
    JAVA_MISSING,
    CLOCK_WRONG,
    DATE_UNCONFIRMED,
    RESTAURANT_PAUSED,
    ORDERS_UNSEEN,
    NOBODY_TO_ALERT,
    NO_SECOND_FACTOR,
    PING_FAILED;

    /** Its start is set when it enters the list. */
    public Problem serious(String message, String advice) {
      return serious(Phrase.of(message), advice);
    }

    Problem serious(Phrase message, String advice) {
      return serious(message, Phrase.of(advice));
    }

    Problem serious(Phrase message, @Nullable Phrase advice) {
      Wording wording = new Wording(message, advice);
      return new Problem(name(), Severity.SERIOUS, null, null, "", "", "", null)
          .saying(wording, Language.english(), wording);
    }

    /**
     * @param reason its last sentence says what to do
     */
    Problem because(Phrase message, Phrase reason) {
      return serious(message.then(reason), (Phrase) null);
    }
  }

  /** As a reader gets it, without its wording. */
  public Problem in(Language language) {
    return wording == null ? this : saying(wording, language, null);
  }

  private Problem saying(Wording words, Language language, @Nullable Wording kept) {
    String text = words.message.in(language);
    int end = words.advice == null ? text.lastIndexOf(". ") + 1 : text.length();
    String remedy = words.advice == null ? text.substring(end).strip() : words.advice.in(language);
    return new Problem(
        code, severity, subject, machine, since, text.substring(0, end), remedy, kept);
  }

  /** The same for as long as the problem lasts, on every machine. */
  String key() {
    return subject == null ? code : code + "/" + subject;
  }

  @JsonIgnore
  public boolean isSerious() {
    return severity == Severity.SERIOUS;
  }

  Problem seriousOnlyIf(boolean isSerious) {
    return new Problem(
        code,
        isSerious ? Severity.SERIOUS : Severity.WARNING,
        subject,
        machine,
        since,
        message,
        advice,
        wording);
  }

  Problem asWarning() {
    return seriousOnlyIf(false);
  }

  Problem about(String other) {
    return new Problem(code, severity, other, machine, since, message, advice, wording);
  }

  Problem seenBy(String other) {
    return new Problem(code, severity, subject, other, since, message, advice, wording);
  }

  public Problem startingAt(String start) {
    return new Problem(code, severity, subject, machine, start, message, advice, wording);
  }
}
