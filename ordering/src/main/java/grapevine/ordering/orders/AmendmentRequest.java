package grapevine.ordering.orders;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import grapevine.ordering.Bounds;
import grapevine.ordering.payments.PaymentMethod;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The body of {@code POST /v1/orders/{id}/amend}. What is null stays as it is. */
@NullMarked
@JsonInclude(JsonInclude.Include.NON_NULL)
public record AmendmentRequest(
    List<BasketLine> lines,
    @Nullable DeliverTo deliverTo,
    @Nullable String postcode,
    @Nullable String wantedAt,
    @Nullable PaymentMethod paymentMethod) {
  public AmendmentRequest {
    lines = Bounds.list("lines", lines, Bounds.LINES);
    Bounds.optional("postcode", postcode, Bounds.ID_CHARS);
    Bounds.time("wantedAt", wantedAt);
    if (paymentMethod == PaymentMethod.ONLINE) {
      throw new IllegalArgumentException("paymentMethod must be CASH or CARD_AT_DOOR");
    }
    if (postcode != null && deliverTo == null) {
      throw new IllegalArgumentException("deliverTo is required with a new postcode");
    }
    if (lines.isEmpty() && deliverTo == null && wantedAt == null && paymentMethod == null) {
      throw new IllegalArgumentException(
          "give at least one of lines, deliverTo, wantedAt and paymentMethod");
    }
  }

  @JsonCreator
  static AmendmentRequest ofJson(
      @JsonProperty("lines") List<BasketLine> lines,
      @JsonProperty("deliverTo") OrderRequest.@Nullable Recipient deliverTo,
      @JsonProperty("postcode") @Nullable String postcode,
      @JsonProperty("wantedAt") @Nullable String wantedAt,
      @JsonProperty("paymentMethod") @Nullable PaymentMethod paymentMethod) {
    DeliverTo to = deliverTo == null ? null : deliverTo.toDeliverTo();
    return new AmendmentRequest(lines, to, postcode, wantedAt, paymentMethod);
  }

  /** The new dishes alone, for the order's address and time as they are going to be. */
  QuoteRequest basketFor(Order order) {
    String old = order.postcode() == null ? null : order.postcode().text();
    return new QuoteRequest(
        order.restaurantId(),
        order.service(),
        postcode == null ? old : postcode,
        lines,
        null,
        0,
        wantedAt == null ? order.wantedAt() : wantedAt);
  }

  /** Whether the issue is about something that this request changes. */
  boolean causes(QuoteIssue issue) {
    return issue.pointer().startsWith("/lines/")
        || (issue.pointer().equals("/postcode") && postcode != null)
        || (issue.pointer().equals("/wantedAt") && wantedAt != null);
  }
}
