package grapevine.serve.key;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import grapevine.common.machine.MachineSettings;
import grapevine.common.region.Language;
import grapevine.common.region.Phrase;
import grapevine.common.security.ClusterKey;
import grapevine.common.security.SecretBox;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.connections.Connections;
import grapevine.ordering.connections.MailServer;
import grapevine.ordering.connections.Safeguards;
import grapevine.ordering.connections.StripeConnection;
import grapevine.serve.backup.EmergencyKit;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The last revocation of the kit, and what only the operator can do to complete it.
 *
 * @param at an ISO time
 * @param steps in the reader's language. A secret's step ends when a new one is entered
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record Revocation(String at, List<String> steps) {
  /** The shop cannot tell whether some steps are done, so they are shown for this long. */
  private static final Duration REMINDER = Duration.ofDays(7);

  /** Empty if the key was never replaced. */
  public static Optional<Revocation> of(
      ClusterKey key, Connections stored, MachineSettings settings, Instant now, Language language)
      throws IOException {
    if (key.revisedAt().isEmpty()) {
      return Optional.empty();
    }
    Instant at = key.revisedAt().get();
    Safeguards.Backups backups = stored.safeguardsOrNone().backups();
    List<Phrase> steps = new ArrayList<>();
    if (now.isBefore(at.plus(REMINDER))) {
      steps.addAll(reminders(key, backups, settings));
    }
    steps.addAll(exposedSecrets(key.secretBox(), stored));
    if (backups != null && !backups.kitSaved()) {
      steps.add(
          Phrase.of("Last, save the new emergency kit.")
              .then(Phrase.of("Until then, the old kit opens the old backups.")));
    }
    return Optional.of(
        new Revocation(
            Rfc3339.ofMillis(at.toEpochMilli()),
            steps.stream().map(step -> step.in(language)).toList()));
  }

  private static List<Phrase> reminders(
      ClusterKey key, Safeguards.@Nullable Backups backups, MachineSettings settings)
      throws IOException {
    List<Phrase> steps = new ArrayList<>();
    if (backups != null && backups.destination().startsWith("sftp:") && backups.secret() == null) {
      steps.add(
          Phrase.of(
              "Backups fail until this line replaces the old one in the SFTP user's authorized_keys: {{line}}",
              Map.of("line", EmergencyKit.sshPublicKey(EmergencyKit.passwordOf(key)))));
    }
    steps.add(
        Phrase.of(
            "Ask each restaurant to pair its tablets again, and its staff to choose their PINs again. A tablet keeps its unsent sales until then."));
    steps.add(
        Phrase.of(
            "Ask each owner to check their staff and webhooks in the kitchen, under Settings, Access."));
    steps.add(Phrase.of("Look in the audit log for accounts and changes that you do not know."));
    settings.options().keySet().stream()
        .filter(option -> option.endsWith("-file"))
        .map(option -> Map.of("option", option))
        .forEach(
            values ->
                steps.add(Phrase.of("Replace the secret in the file of {{option}}.", values)));
    return steps;
  }

  private static List<Phrase> exposedSecrets(SecretBox box, Connections stored) {
    List<Phrase> steps = new ArrayList<>();
    Safeguards.Backups backups = stored.safeguardsOrNone().backups();
    if (backups != null
        && box.isExposed(
            Safeguards.Backups.secretPurpose(backups.destination()), backups.secret())) {
      steps.add(
          Phrase.of(
              "Replace the login of the backups' storage at its provider, and enter the new one under Settings, Backups. Until then, an old kit can delete your backups."));
    }
    StripeConnection stripe = stored.stripe();
    if (stripe != null && box.isExposed(StripeConnection.KEY_PURPOSE, stripe.key())) {
      steps.add(
          Phrase.of(
              "Create a new key at Stripe, enter it in the office, and delete the old one at Stripe."));
    }
    MailServer mail = stored.mailServer();
    if (mail != null && box.isExposed(MailServer.passwordPurpose(mail.host()), mail.password())) {
      steps.add(
          Phrase.of("Change the mail server's password, and enter the new one in the office."));
    }
    return steps;
  }
}
