package grapevine.api.internal;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.api.internal.SessionFileContents.ClusterSession;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Stores a {@link Session} in a file that only its owner can read. The file is always replaced as a
 * whole. If two clients share the file, the file keeps the causal tokens of both, so that each
 * client still sees its own writes. Thread-safe.
 */
public final class SessionFile extends CurrentSession {
  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final long SIZE_LIMIT_BYTES = 64 * 1024;
  private static final int TOKENS_MAX = 4;

  private final Path path;
  private final Consumer<String> notice;
  private final Set<String> frontEnds;
  private boolean isForeign;
  private boolean isNew;
  private String tokenLastSeenInFile;
  private String loginLastSeenInFile;
  private boolean hasWarnedUnwritable;

  public SessionFile(Path path, Consumer<String> notice) {
    this(path, Set.of(), notice);
  }

  /**
   * @param frontEnds the URLs of the cluster; the file can have a session for each cluster
   */
  public SessionFile(Path path, Set<String> frontEnds, Consumer<String> notice) {
    this.path = path.toAbsolutePath();
    this.frontEnds = Set.copyOf(frontEnds);
    this.notice = notice;
    SessionFileContents kept = readAll(true);
    this.isForeign =
        !frontEnds.isEmpty() && !kept.all().isEmpty() && kept.at(this.frontEnds).isEmpty();
    Session session = mine(kept).map(ClusterSession::session).orElse(Session.EMPTY);
    super.replace(session);
    this.tokenLastSeenInFile = session.causalToken();
    this.loginLastSeenInFile = session.login();
  }

  /**
   * Whether these front ends have not accepted the session yet. It is tried, because it can be one
   * of the same cluster that another front end gave.
   */
  @Override
  synchronized boolean isForeign() {
    return isForeign;
  }

  /** The session belongs to another cluster, and stays in the file for that. */
  @Override
  synchronized void startAnew() {
    isForeign = false;
    isNew = true;
    super.replace(Session.EMPTY);
    tokenLastSeenInFile = null;
    loginLastSeenInFile = null;
  }

  /** These front ends know the session. */
  @Override
  synchronized void accepted() {
    if (isForeign) {
      isForeign = false;
      save(session());
    }
  }

  /** Another client with this file may have changed the password, and saved the new session. */
  @Override
  synchronized boolean dropLogin(String refused) {
    save(session());
    return super.dropLogin(refused);
  }

  /** Sets the new session, and writes the file if something has changed. */
  @Override
  public synchronized void replace(Session next) {
    if (next.equals(session())) {
      return;
    }
    super.replace(next);
    if (!isForeign) {
      save(next);
    }
  }

  private void save(Session next) {
    try {
      SessionFileContents kept = readAll(false);
      write(kept, merged(next, mine(kept).map(ClusterSession::session).orElse(Session.EMPTY)));
    } catch (IOException | UnsupportedOperationException e) {
      if (!hasWarnedUnwritable) {
        hasWarnedUnwritable = true;
        notice.accept(
            "Cannot save your session in " + path + " (" + e + "); choose a file with --session.");
      }
    }
  }

  /**
   * Adds the tokens that another client has written to the file since it was last read, if that
   * client is the same guest.
   */
  private Session merged(Session mine, Session onDisk) {
    // If only the other client has logged in or out, this one follows.
    boolean isOthersLogin =
        !onDisk.equals(Session.EMPTY) && Objects.equals(mine.login(), loginLastSeenInFile);
    Session next =
        isOthersLogin ? mine.withLogin(onDisk.login()).withDevice(onDisk.device()) : mine;
    super.replace(next);
    boolean othersToken =
        onDisk.causalToken() != null
            && next.causalToken() != null
            && !onDisk.causalToken().equals(tokenLastSeenInFile)
            && Objects.equals(onDisk.guest(), next.guest());
    if (!othersToken) {
      return next;
    }
    Set<String> tokens = new LinkedHashSet<>(List.of(next.causalToken().split(",", -1)));
    for (String token : onDisk.causalToken().split(",", -1)) {
      if (tokens.size() < TOKENS_MAX) {
        tokens.add(token.trim());
      }
    }
    Session joined = next.withCausalToken(String.join(",", tokens));
    super.replace(joined);
    return joined;
  }

  /** The session of this cluster, or the last one of any, unless that belongs to another. */
  private Optional<ClusterSession> mine(SessionFileContents kept) {
    Optional<ClusterSession> here = kept.at(frontEnds);
    return here.isPresent() || isNew ? here : kept.all().stream().findFirst();
  }

  private SessionFileContents readAll(boolean warnIfUnreadable) {
    try {
      if (!Files.exists(path)) {
        return SessionFileContents.NONE;
      }
      if (Files.size(path) > SIZE_LIMIT_BYTES) {
        throw new IOException("larger than " + SIZE_LIMIT_BYTES + " bytes");
      }
      return SessionFileContents.of(MAPPER.readTree(Files.readString(path)));
    } catch (JsonProcessingException e) {
      return unreadable("it is not JSON", warnIfUnreadable);
    } catch (IOException e) {
      return unreadable(e.toString(), warnIfUnreadable);
    }
  }

  private SessionFileContents unreadable(String reason, boolean warn) {
    if (warn) {
      notice.accept(
          "The session in " + path + " cannot be read (" + reason + "); starting a new session.");
    }
    return SessionFileContents.NONE;
  }

  private void write(SessionFileContents kept, Session next) throws IOException {
    Path folder = path.getParent();
    if (!Files.isDirectory(folder)) {
      Files.createDirectories(
          folder,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }
    Optional<ClusterSession> before = mine(kept);
    Set<String> accepting = new LinkedHashSet<>(frontEnds);
    before.ifPresent(mine -> accepting.addAll(mine.frontEnds()));
    ObjectNode json = kept.with(new ClusterSession(next, accepting), before).json();
    Path fresh =
        Files.createTempFile(
            folder,
            ".session",
            ".new",
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    try {
      Files.write(
          fresh, MAPPER.writeValueAsBytes(json), StandardOpenOption.WRITE, StandardOpenOption.SYNC);
      Files.move(fresh, path, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
      tokenLastSeenInFile = next.causalToken();
      loginLastSeenInFile = next.login();
    } finally {
      Files.deleteIfExists(fresh);
    }
  }
}
