package grapevine.frontend.api.messages;

import grapevine.frontend.api.CallHandler;
import grapevine.frontend.http.Router;

/** Registers the routes for notices, messages and broadcasts. */
public final class MessageRoutes {
  private MessageRoutes() {}

  public static void addTo(Router router, CallHandler calls) {
    new NoticeApi(calls).addTo(router);
    new OrderMessages(calls).addTo(router);
    new MessageApi(calls).addTo(router);
    new BroadcastApi(calls).addTo(router);
  }
}
