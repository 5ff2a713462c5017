package grapevine.client.desk;

import grapevine.api.internal.Answer;
import grapevine.api.internal.LiveStream;
import grapevine.client.api.Area;
import grapevine.client.api.GrapevineApi;
import grapevine.client.dialogue.Prompt;
import grapevine.client.text.AreaText;
import grapevine.client.text.Screen;
import java.util.Optional;

/** The live view of a courier: unclaimed deliveries and the courier's own. */
public final class CourierDesk extends Desk {
  /** As many as the stream sends. */
  private static final String OFFERS_MAX = "50";

  private final Optional<Area> area;

  /**
   * @param area empty for the offers of all places
   */
  public CourierDesk(GrapevineApi api, Prompt prompt, Screen screen, Optional<Area> area) {
    super(api, prompt, screen, new Board());
    this.area = area;
    add(moves().claim());
    add(moves().plain("release", "give a claimed delivery back"));
    add(moves().plain("pick-up", "mark it as on its way"));
    add(moves().plain("deliver", "mark it as delivered"));
    add(moves().withReason("fail", "mark a delivery as failed"));
  }

  @Override
  String name() {
    return "courier";
  }

  @Override
  String title() {
    return area.map(near -> "Deliveries: available ones " + AreaText.of(near) + ", and yours")
        .orElse("Deliveries: available ones and yours");
  }

  @Override
  void open() {
    Answer offers =
        area.map(near -> api().deliveries(near, OFFERS_MAX, null))
            .orElseGet(() -> api().deliveries(false, null, OFFERS_MAX, null));
    into("offered").accept(offers.json());
    into(Board.YOURS)
        .accept(whole(cursor -> api().deliveries(true, null, GrapevineApi.PAGE_MAX, cursor)));
  }

  @Override
  LiveStream follow() {
    return api().followDeliveries(area, into("offered"), into(Board.YOURS), this::ended);
  }
}
