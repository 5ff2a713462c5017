package grapevine.serve.backup;

import grapevine.common.HostPort;
import grapevine.common.region.Phrase;
import grapevine.ordering.Bounds;
import grapevine.ordering.text.TextCleaner;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where backups go. Each parser refuses wrong input with an {@link IllegalArgumentException}, whose
 * message is for people.
 */
public sealed interface Destination {

  /** As restic names a repository. Parsing it gives the same destination. */
  String text();

  record Folder(Path path) implements Destination {
    @Override
    public String text() {
      return path.toString();
    }
  }

  /**
   * @param url of the bucket, or of a folder in it
   */
  record S3(String url) implements Destination {
    static final String ADDRESS_FORM =
        "Write the address as https://SERVER/BUCKET. If it begins with the bucket's name, move that to the end: https://shop.s3.example.org becomes https://s3.example.org/shop.";

    private static final Pattern ADDRESS =
        Pattern.compile(
            "(?i)(s3://|(?:s3:)?https?://|s3:)([a-z0-9][a-z0-9.-]*(?::[0-9]{1,5})?)((?:/[\\w.~+=-]+)*)/*");

    /** Providers show a bucket as BUCKET.SERVER, but restic works only with SERVER/BUCKET. */
    private static final Pattern OWN_ADDRESS =
        Pattern.compile(
            "(.+)\\.((?:"
                + String.join(
                    "|",
                    "s3(?:[.-][a-z0-9-]+){0,2}\\.(?:amazonaws|backblazeb2|wasabisys|ionoscloud)\\.com",
                    "s3\\.[a-z0-9-]+\\.(?:scw\\.cloud|(?:io\\.|perf\\.)?cloud\\.ovh\\.(?:net|us))",
                    "[a-z0-9-]+\\.(?:your-objectstorage|digitaloceanspaces|linodeobjects|vultrobjects)\\.com",
                    "[0-9a-f]{32}(?:\\.eu)?\\.r2\\.cloudflarestorage\\.com",
                    "sos-[a-z0-9-]+\\.exo\\.io",
                    "storage\\.googleapis\\.com")
                + ")(?::[0-9]+)?)");

    private static S3 parse(String text, boolean isNew) {
      Matcher address = ADDRESS.matcher(text);
      if (!address.matches()) {
        throw new IllegalArgumentException(
            "Write an S3 destination as https://SERVER/BUCKET, without spaces or keys in it.");
      }
      String scheme = address.group(1).toLowerCase(Locale.ROOT);
      String host = address.group(2).toLowerCase(Locale.ROOT);
      // Amazon's own tools write s3://BUCKET/FOLDER.
      if (scheme.equals("s3://") && host.matches("[^.:]+")) {
        return new S3("https://s3.amazonaws.com/" + host + address.group(3));
      }
      String start = scheme.endsWith("http://") ? "http://" : "https://";
      String path = address.group(3);
      Matcher own = OWN_ADDRESS.matcher(host.replace(".cdn.digitalocean", ".digitalocean"));
      if (isNew && own.matches()) {
        String bucket = "/" + own.group(1);
        boolean isRepeated = (path + "/").startsWith(bucket + "/");
        return new S3(start + own.group(2) + (isRepeated ? "" : bucket) + path);
      }
      if (path.isEmpty()) {
        throw new IllegalArgumentException(ADDRESS_FORM);
      }
      return new S3(start + host + path);
    }

    @Override
    public String text() {
      return "s3:" + url;
    }
  }

  /**
   * @param path absolute, or relative to the user's home
   */
  record Sftp(String user, String host, int port, String path) implements Destination {
    private static final int USUAL_PORT = 22;

    // Neither name can begin with a hyphen, which ssh would take for an option.
    private static final String LOGIN = "(\\w[\\w.+@-]*)@([a-z0-9][a-z0-9.-]*)";
    private static final Pattern URL =
        Pattern.compile("(?i)(?:sftp|ssh)://" + LOGIN + "(?::([0-9]{1,5}))?:?(/[\\w./~+=-]*)");
    private static final Pattern AS_IN_SCP =
        Pattern.compile("(?i)(?:sftp:)?" + LOGIN + "():([\\w./~+=-]+)");

    /** scp's form has no port, so it would take the number for a folder. */
    private static final Pattern PORT_OR_FOLDER =
        Pattern.compile("(?i)(?:sftp:)?" + LOGIN + ":([0-9]{1,5})(?:[:/]+([\\w./~+=-]*))?");

    private static Sftp parse(String text, boolean isNew) {
      Matcher unclear = PORT_OR_FOLDER.matcher(text);
      if (isNew && unclear.matches()) {
        String login = unclear.group(1) + "@" + unclear.group(2);
        String rest = unclear.group(3) + "/" + Objects.toString(unclear.group(4), "backups");
        throw new Phrase.Refusal(
            "If {{number}} is the port, write {{url}}. If it is a folder, write {{folder}}.",
            Map.of(
                "number", unclear.group(3),
                "url", "sftp://" + login + ":" + rest,
                "folder", login + ":./" + rest));
      }
      Matcher url = URL.matcher(text);
      Matcher address = url.matches() ? url : AS_IN_SCP.matcher(text);
      String path =
          address.matches()
              ? address.group(4).replaceAll("/+", "/").replaceAll("^/?[~.](/|$)|/$", "")
              : "";
      if (path.isEmpty()) {
        throw new IllegalArgumentException(
            "Write an SFTP destination as sftp://USER@SERVER/FOLDER, without spaces or the password in it.");
      }
      String typedPort = Objects.requireNonNullElse(address.group(3), "");
      int port = typedPort.isEmpty() ? USUAL_PORT : Integer.parseInt(typedPort);
      if (port < 1 || port > HostPort.PORT_MAX) {
        throw new Phrase.Refusal(
            "A port is a number from 1 to {{max}}.", Map.of("max", HostPort.PORT_MAX));
      }
      return new Sftp(address.group(1), address.group(2).toLowerCase(Locale.ROOT), port, path);
    }

    @Override
    public String text() {
      return port == USUAL_PORT
          ? "sftp:" + user + "@" + host + ":" + path
          : "sftp://"
              + user
              + "@"
              + host
              + ":"
              + port
              + (path.startsWith("/") ? "/" : "/./")
              + path;
    }
  }

  /**
   * Reads restic's spelling, a URL, or the path of a folder. What {@link #text} has written is
   * taken literally, because stored settings and kits must keep their meaning.
   */
  static Destination parse(String typed) {
    return parse(typed, !typed.matches("(?i)s3:https?://.*|sftp:[^/].*"));
  }

  /** For an address that a person has just entered, which may not say what was meant. */
  static Destination parseNew(String typed) {
    return parse(typed, true);
  }

  private static Destination parse(String typed, boolean isNew) {
    String text =
        TextCleaner.plain(typed)
            .replaceAll("^[\\h\"'\\p{Pi}\\p{Pf}]+|[\\h\"'\\p{Pi}\\p{Pf}]+$", "");
    if (text.length() > Bounds.NOTE_CHARS / 2) {
      throw new Phrase.Refusal(
          "The destination has more than {{max}} characters. Choose a shorter one.",
          Map.of("max", Bounds.NOTE_CHARS / 2));
    }
    if (text.startsWith("/")) {
      return new Folder(Path.of(text).normalize());
    }
    if (text.matches("(?i)(s3|https?):.*")) {
      return S3.parse(text, isNew);
    }
    if (text.matches("(?i)(sftp|ssh):.*|.*@.*")) {
      return Sftp.parse(text.replace("%40", "@"), isNew);
    }
    throw new IllegalArgumentException(
        "Enter a destination such as https://s3.example.org/bucket, sftp://user@backup.example.org/backups or /mnt/backups.");
  }
}
