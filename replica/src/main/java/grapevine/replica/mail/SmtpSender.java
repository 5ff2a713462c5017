package grapevine.replica.mail;

import grapevine.common.region.Phrase;
import grapevine.ordering.connections.MailServer.Encryption;
import grapevine.ordering.mail.Mail;
import grapevine.ordering.mail.MailSender;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.UnsupportedEncodingException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.eclipse.angus.mail.smtp.SMTPTransport;

/** Sends each email to the SMTP server over a new connection. Thread-safe. */
public final class SmtpSender implements MailSender {
  /** The outbox wants a try to end within 30 seconds. */
  private static final Duration PATIENCE = Duration.ofSeconds(25);

  private static final int REASON_CHARS_MAX = 200;
  private static final String UTF_8 = "UTF-8";

  /** The enhanced status codes for a wrong destination address (RFC 3463 and RFC 7505). */
  private static final Pattern BAD_ADDRESS = Pattern.compile("\\d{3}[ -]5\\.1\\.([1236]|10)\\b");

  /** The codes for policy, the sender's address and a full mailbox, and the usual words. */
  private static final Pattern OTHER_CAUSE =
      Pattern.compile("(?i)\\b(5\\.7\\.\\d|5\\.1\\.[78]|5\\.2\\.2|relay|(un)?auth|log ?in|sender)");

  private static final Pattern MICROSOFT_LOGIN =
      Pattern.compile("(?is)5.*(basic|SmtpClient) ?authentication is (disabled|not supported)");
  private static final Pattern GMAIL_LOGIN =
      Pattern.compile("(?is)53[45].*(application-specific password|gsmtp)");

  private final SmtpServerSettings server;
  private final Duration patience;

  public SmtpSender(SmtpServerSettings server) {
    this(server, PATIENCE);
  }

  SmtpSender(SmtpServerSettings server, Duration patience) {
    this.server = server;
    this.patience = patience;
  }

  @Override
  public Outcome send(Mail mail) {
    return attempt(mail, true);
  }

  /** Connects and logs in as for this mail, but sends nothing. */
  public Outcome logIn(Mail mail) {
    return attempt(mail, false);
  }

  private Outcome attempt(Mail mail, boolean isSending) {
    try (DeadlineSocket socket = new DeadlineSocket(patience)) {
      Session session = Session.getInstance(properties(mail, socket));
      SMTPTransport transport = new SMTPTransport(session, null);
      try {
        MimeMessage message = message(mail, session);
        transport.connect(server.host(), server.port(), server.user(), server.password());
        if (isSending) {
          transport.sendMessage(message, message.getAllRecipients());
        }
        return Outcome.TAKEN;
      } catch (MessagingException | UnsupportedEncodingException e) {
        if (!socket.hasConnected() && mayBeBlocked(e)) {
          return new Outcome(
              Status.NOT_NOW,
              note(
                  "{{server}} cannot be reached. Check its name and port. Many hosting companies block the ports for email: ask yours to open this one, or try port 587 or 2525 with STARTTLS.",
                  ""));
        }
        return socket.isOver()
            ? new Outcome(Status.NOT_NOW, note("{{server}} did not answer in time.", ""))
            : failure(e, transport, mail);
      } finally {
        quit(transport);
      }
    }
  }

  private Properties properties(Mail mail, DeadlineSocket socket) {
    Properties all = new Properties();
    boolean isStartTls = server.security() == Encryption.STARTTLS;
    all.put("mail.smtp.ssl.enable", server.security() == Encryption.TLS);
    all.put("mail.smtp.starttls.enable", isStartTls);
    all.put("mail.smtp.starttls.required", isStartTls);
    all.put("mail.smtp.ssl.checkserveridentity", true);
    all.put("mail.smtp.auth", server.user() != null);
    all.put("mail.smtp.socketFactory", socket);
    all.put("mail.smtp.socketFactory.fallback", false);
    all.put("mail.smtp.quitwait", false);
    // Otherwise the library looks this machine's name up, and tells it to every reader.
    all.put("mail.smtp.localhost", mail.domain());
    return all;
  }

  @SuppressWarnings("JavaUtilDate") // the library takes nothing else
  private static MimeMessage message(Mail mail, Session session)
      throws MessagingException, UnsupportedEncodingException {
    MimeMessage message =
        new MimeMessage(session) {
          @Override
          protected void updateMessageID() throws MessagingException {
            // The same for each try, so a mailbox can drop a mail that comes twice.
            setHeader("Message-ID", "<" + mail.id() + "@" + mail.domain() + ">");
          }
        };
    message.setFrom(new InternetAddress(mail.from(), mail.fromName(), UTF_8));
    message.setRecipient(Message.RecipientType.TO, new InternetAddress(mail.to()));
    if (mail.replyTo() != null) {
      message.setReplyTo(new InternetAddress[] {new InternetAddress(mail.replyTo())});
    }
    message.setSubject(mail.subject(), UTF_8);
    message.setSentDate(Date.from(Instant.ofEpochMilli(mail.atMillis())));
    message.setHeader("Auto-Submitted", "auto-generated");
    if (mail.stopUrl() != null) {
      message.setHeader("List-Unsubscribe", "<" + mail.stopUrl() + ">");
    }
    message.setText(mail.text(), UTF_8);
    message.setContentLanguage(new String[] {mail.language()});
    message.saveChanges();
    return message;
  }

  /** A firewall drops the attempt to connect, or rejects it. A local relay is behind none. */
  private boolean mayBeBlocked(Exception thrown) {
    return server.security() != Encryption.NONE && thrown.getCause() instanceof SocketException;
  }

  private Outcome failure(Exception thrown, SMTPTransport transport, Mail mail) {
    int code = transport.getLastReturnCode();
    Throwable cause = thrown;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    if (String.valueOf(cause.getMessage()).contains("does not support STARTTLS")) {
      return new Outcome(
          Status.NOT_NOW,
          note(
              "{{server}} does not offer STARTTLS. Use a port that does (usually 587), or TLS (smtps://, usually port 465). Only a server at 127.0.0.1 can do without encryption (smtp+plain://).",
              ""));
    }
    if (code < 400) {
      Phrase reason =
          cause instanceof UnknownHostException
              ? Phrase.of("The name was not found.")
              : cause instanceof ConnectException
                  ? Phrase.of("The connection failed.")
                  : Phrase.of(
                      told(cause.getClass().getSimpleName() + ": " + cause.getMessage(), mail));
      return new Outcome(
          Status.NOT_NOW, note("Cannot send mail through {{server}}. {{reason}}", reason));
    }
    String answer = told(transport.getLastServerResponse(), mail);
    boolean isAddressWrong = cause instanceof SMTPAddressFailedException && blamesAddress(answer);
    Status ending =
        code < 500 ? Status.NOT_NOW : isAddressWrong ? Status.NO_MAILBOX : Status.REFUSED;
    String what =
        thrown instanceof AuthenticationFailedException
            ? "{{server}} refused the login: {{reason}}"
            : "{{server}} answered: {{reason}}";
    return new Outcome(ending, explained(note(what, answer), transport.getLastServerResponse()));
  }

  /** The answers of these providers do not say what to do. */
  private static Phrase explained(Phrase refusal, String answer) {
    if (MICROSOFT_LOGIN.matcher(answer).lookingAt()) {
      return Phrase.of(
          "{{refusal}} Microsoft is ending logins with a password, so its mailboxes are unsuitable. Use another email provider.",
          Map.of("refusal", refusal));
    }
    return GMAIL_LOGIN.matcher(answer).lookingAt()
        ? Phrase.of(
            "{{refusal}} Gmail needs an app password, which you create in your Google account.",
            Map.of("refusal", refusal))
        : refusal;
  }

  private Phrase note(String text, Object reason) {
    return Phrase.of(text, Map.of("server", server, "reason", reason));
  }

  /** Servers also answer the recipient with a refusal of the sender, such as a missing login. */
  private static boolean blamesAddress(String answer) {
    return BAD_ADDRESS.matcher(answer).lookingAt()
        || (answer.matches("(501|55[013]).*") && !OTHER_CAUSE.matcher(answer).find());
  }

  /** Servers quote the recipient, whole or in part, and a reason is stored for ever. */
  private String told(String reason, Mail mail) {
    String name = mail.to().substring(0, mail.to().lastIndexOf('@'));
    String text =
        (server.password() == null ? reason : reason.replace(server.password(), "(password)"))
            .replaceAll("\\S*@\\S*", "(address)")
            .replaceAll("(?i)(?<!\\w)" + Pattern.quote(name) + "(?!\\w)", "(address)")
            .replaceAll("[^!-~]+", " ")
            .strip();
    return text.substring(0, Math.min(text.length(), REASON_CHARS_MAX));
  }

  private static void quit(SMTPTransport transport) {
    try {
      transport.close();
    } catch (MessagingException e) {
      // The server has already said whether it takes the mail.
    }
  }
}
