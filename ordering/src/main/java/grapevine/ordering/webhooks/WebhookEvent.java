package grapevine.ordering.webhooks;

import grapevine.common.Hash128;
import grapevine.ordering.Subjects;
import grapevine.ordering.outbox.Task;
import java.nio.charset.StandardCharsets;

/**
 * Something that has happened.
 *
 * @param mark tells it from the other events of its order, and is the same at every member
 * @param atMillis 0 if no row says when it happened
 */
public record WebhookEvent(long mark, EventType type, long atMillis) {
  /**
   * @param source what it follows from, such as a call id
   */
  public static WebhookEvent of(EventType type, String source, long atMillis) {
    return new WebhookEvent(Subjects.of(type.text() + "/" + source), type, atMillis);
  }

  /** The event whose delivery this task is. It has no mark any more. */
  public static WebhookEvent in(Task task) {
    String[] parts = task.detail().split(" ", 2);
    return new WebhookEvent(0, EventType.valueOf(parts[0]), Long.parseLong(parts[1]));
  }

  /**
   * Its delivery to one webhook. The task's id is what the receiver gets as {@code webhook-id}.
   *
   * @param orderId empty for a test
   */
  Task task(String webhookId, String orderId, long nowMillis) {
    byte[] parts = (webhookId + "/" + orderId + "/" + mark).getBytes(StandardCharsets.UTF_8);
    return new Task(
        "msg_" + Hash128.of("grapevine/webhook-delivery/1", parts).base32(),
        Task.Kind.WEBHOOK,
        webhookId,
        orderId,
        type.name() + " " + (atMillis == 0 ? nowMillis : atMillis));
  }
}
