package grapevine.client.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Messages and notices that people write through different front ends. */
class MessagingTest {

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 3, 2);

  /** People answer what they have read, so every front end must list answers after questions. */
  @Test
  void an_answer_is_listed_after_its_question_by_every_front_end(TestInfo test) {
    List<Customer> people = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      people.add(new Customer(folder.resolve(test.getDisplayName() + i + ".json")));
    }
    List<String> said = new ArrayList<>();
    for (int n = 0; n < 12; n++) {
      Customer speaker = people.get(n % people.size());
      String frontEnd = cluster.frontEnd(1 + n % 2);
      List<String> read =
          texts(speaker.through(frontEnd).get("/v1/notices", "limit", "100").json());
      assertThat(read).as("no answer without its question").isSubsetOf(said);
      String text = "answer " + n + " to " + read.size();
      JsonNode echo = speaker.through(frontEnd).postNotice(text, "key-" + n).json();
      assertThat(echo.path("text").asText()).isEqualTo(text);
      said.add(text);
      assertThat(
              texts(
                  speaker
                      .through(cluster.frontEnd(2 - n % 2))
                      .get("/v1/notices", "limit", "100")
                      .json()))
          .as("what one has read and written, in that order")
          .containsSubsequence(and(read, text));
    }
    cluster.awaitConvergence();
    List<String> first = board(people.get(0), 1);
    assertThat(first).containsExactlyInAnyOrderElementsOf(said);
    for (Customer each : people) {
      assertThat(board(each, 2)).isEqualTo(first);
    }
  }

  @Test
  void a_customer_writes_on_an_order_through_one_front_end_and_reads_it_through_the_other(
      TestInfo test) {
    Customer customer = new Customer(folder.resolve(test.getDisplayName() + ".json"));
    String fe1 = cluster.frontEnd(1);
    String fe2 = cluster.frontEnd(2);
    String order = customer.order(fe1, customer.basket(fe1), "order", 2);
    JsonNode sent = customer.through(fe1).sendToOrder(order, "No onions, please", "m1").json();
    JsonNode again = customer.through(fe2).sendToOrder(order, "No onions, please", "m1").json();
    assertThat(again).as("the same key, later").isEqualTo(sent);
    customer.through(fe2).sendToOrder(order, "Ring twice", "m2");
    assertThat(
            texts(
                customer
                    .through(fe1)
                    .get("/v1/orders/" + order + "/messages", "limit", "100")
                    .json()))
        .containsExactly("No onions, please", "Ring twice");
  }

  private static List<String> and(List<String> read, String text) {
    List<String> all = new ArrayList<>(read);
    all.add(text);
    return all;
  }

  private static List<String> board(Customer reader, int frontEnd) {
    return texts(
        reader.through(cluster.frontEnd(frontEnd)).get("/v1/notices", "limit", "100").json());
  }

  private static List<String> texts(JsonNode page) {
    List<String> texts = new ArrayList<>();
    page.path("items").forEach(item -> texts.add(item.path("text").asText()));
    return texts;
  }
}
