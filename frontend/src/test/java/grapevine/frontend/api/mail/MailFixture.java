package grapevine.frontend.api.mail;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.frontend.fake.FakeOutbox;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Takeaway;
import grapevine.ordering.mail.Mail;
import grapevine.ordering.mail.MailPerformer;
import grapevine.ordering.mail.MailReader;
import grapevine.ordering.mail.MailSender;
import grapevine.ordering.mail.MailSender.Outcome;
import grapevine.ordering.mail.MailTokensAndHashes;
import grapevine.ordering.notifications.AfterReplicationPerformer;
import grapevine.ordering.outbox.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A front end with one restaurant, whose outgoing emails the tests can read. */
@Timeout(120)
abstract class MailFixture {
  static final String ANN = "ann@example.org";
  static final String EMAIL = "/v1/email";
  static final MailTokensAndHashes KEYS = new MailTokensAndHashes(RunningFrontEnd.KEY);

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  private final List<Mail> tried = new ArrayList<>();
  Outcome answer = Outcome.TAKEN;
  Takeaway takeaway;
  private FakeOutbox outbox;

  @BeforeEach
  void open() {
    takeaway = new Takeaway(frontEnd);
    MailSender sender =
        mail -> {
          tried.add(mail);
          return answer;
        };
    outbox =
        frontEnd
            .cluster()
            .outbox(
                Map.of(
                    Task.Kind.MAIL,
                    new AfterReplicationPerformer(new MailPerformer(sender, KEYS, false))));
    done(settings("{'publicUrl':'https://shop.example','mailFrom':' Orders@Shop.example'}"));
  }

  static String body(String email) {
    return "{'email':'" + email + "'}";
  }

  static HttpAnswer ask(Person person, String email) {
    return person.post(EMAIL + "/confirmation", body(email));
  }

  /** Returns the secret of the link that confirms the address. */
  String link(Person person, String email) {
    done(ask(person, email));
    return secretIn(next(), "confirm");
  }

  /** Like {@link #link}, for an account whose confirmed address is warned of the change. */
  String linkReplacing(String old, Person person, String email) {
    done(person.put(EMAIL, body(email)));
    assertWarned(old);
    return link(person, email);
  }

  void assertWarned(String old) {
    Mail warning = next();
    assertThat(warning.to()).isEqualTo(old);
    assertThat(warning.subject()).isEqualTo("Your email address was changed");
  }

  HttpAnswer confirm(String secret, String password) {
    String more = password == null ? "" : ",'password':'" + password + "'";
    return Person.guest(frontEnd)
        .post("/v1/mail-links/confirm", "{'secret':'" + secret + "'" + more + "}");
  }

  JsonNode reset(String name) {
    return done(Person.guest(frontEnd).post("/v1/password-resets", "{'name':'" + name + "'}"));
  }

  HttpAnswer settings(String body) {
    return takeaway.operator().put("/v1/settings", body);
  }

  /** What the outbox has tried since the last call. */
  List<Mail> sent() {
    outbox.run();
    List<Mail> all = List.copyOf(tried);
    tried.clear();
    return all;
  }

  long droppedAsLateSince(long millis) {
    return outbox.states().newest(state -> MailReader.droppedAsLate(state, millis));
  }

  Mail next() {
    List<Mail> all = sent();
    assertThat(all).hasSize(1);
    return all.get(0);
  }

  static String secretIn(Mail mail, String view) {
    Matcher link =
        Pattern.compile("https://shop\\.example/(?:mail#/)?" + view + "[a-z-]*[/#](\\S+)")
            .matcher(mail.text());
    assertThat(link.find()).as(mail.text()).isTrue();
    return link.group(1);
  }
}
