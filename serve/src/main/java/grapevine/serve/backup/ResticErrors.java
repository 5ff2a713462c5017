package grapevine.serve.backup;

import grapevine.common.region.Phrase;
import grapevine.ordering.text.TextCleaner;
import grapevine.serve.backup.BackupFailure.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Turns restic's error output into a cause, and one sentence that says what to do. */
final class ResticErrors {
  private static final int QUOTE_CHARS_MAX = 200;

  /** The first cause whose pattern is in the output counts. */
  private record Cause(Kind kind, String pattern, String what, String advice) {
    Cause(String pattern, String what, String advice) {
      this(Kind.OTHER, pattern, what, advice);
    }
  }

  private static final List<Cause> CAUSES =
      List.of(
          new Cause(
              Kind.LOCKED,
              "already locked",
              "{{destination}} is locked ({{quote}}).",
              "Stop any other restic that uses it; the lock of a dead machine ends within 30 minutes."),
          new Cause(
              Kind.WRONG_PASSWORD,
              "wrong password",
              "{{destination}} holds backups with another password ({{quote}}).",
              "Check the backup password if you are restoring, and otherwise choose an empty folder."),
          new Cause(
              "no space left|quota|storage ?full|cap exceeded|SSH_FX_FAILURE|no (more )?(writable|free) volumes",
              "{{destination}} is full ({{quote}}).",
              "Give it more space, or keep the backups for fewer days."),
          new Cause(
              "host key|host identification",
              "{{destination}} has another host key than before ({{quote}}).",
              "If you expect that, delete backup/restic/known_hosts in the data directory."),
          new Cause(
              "access denied|access ?key|signature|permission denied \\(|authentication failures",
              "{{destination}} refuses the login ({{quote}}).",
              "Check the user, the key or the password."),
          new Cause(
              "permission denied|read-only file system",
              "{{destination}} cannot be written ({{quote}}).",
              "Give the folder to the user who makes the backups; the service grapevine can use folders in /mnt, /media and /srv."),
          new Cause(
              Kind.DAMAGED,
              "ciphertext verification|nonce is invalid|invalid data|does not match|contains errors|not found in repository",
              "{{destination}} has damaged data ({{quote}}).",
              "Choose a new destination, and keep the old one until a drill has passed."),
          new Cause(
              "\"ssh\": executable",
              "{{destination}} needs the program ssh ({{quote}}).",
              "Install it, for example with 'apt-get install openssh-client'."),
          new Cause(
              "dial tcp|connect to host|resolve host|timed? ?out|connection (refused|reset|closed|lost)|unexpected EOF|x509|tls:|unable to start the sftp session",
              "{{destination}} cannot be reached ({{quote}}).",
              "Check its address, and that its server runs."),
          new Cause(
              Kind.MISSING,
              "is there a repository|no such file|does not exist",
              "{{destination}} has no backups ({{quote}}).",
              "Check its address, and mount its disk; if it was emptied, save it again in the office."),
          new Cause(
              "",
              "{{destination}} reports an error ({{quote}}).",
              "Check that it runs, and that it has free space."));

  private ResticErrors() {}

  static BackupFailure failure(String output, EmergencyKit kit) {
    Cause cause = CAUSES.stream().filter(each -> isIn(output, each)).findFirst().orElseThrow();
    String line =
        output
            .lines()
            .filter(each -> !each.isBlank() && isIn(each, cause))
            .findFirst()
            .orElse("restic was killed");
    String quote =
        TextCleaner.plain(kit.secret() == null ? line : line.replace(kit.secret(), "(secret)"));
    return new BackupFailure(
        cause.kind,
        Phrase.of(
                cause.what,
                Map.of(
                    "destination",
                    kit.destination().text(),
                    "quote",
                    quote.substring(Math.max(0, quote.length() - QUOTE_CHARS_MAX))))
            .then(Phrase.of(cause.advice)));
  }

  /** restic has sent the other files, and names the one that it could not read. */
  static BackupFailure unreadableSource(String output) {
    String line = TextCleaner.plain(output.lines().findFirst().orElse(""));
    return BackupFailure.ofFiles(line.substring(Math.max(0, line.length() - QUOTE_CHARS_MAX)));
  }

  static BackupFailure tooSlow(Duration limit, EmergencyKit kit) {
    return new BackupFailure(
        Phrase.of(
            "{{destination}} did not finish within {{seconds}} seconds. Check its address, its network and its load.",
            Map.of("destination", kit.destination().text(), "seconds", limit.toSeconds())));
  }

  private static boolean isIn(String text, Cause cause) {
    return Pattern.compile(cause.pattern, Pattern.CASE_INSENSITIVE).matcher(text).find();
  }
}
