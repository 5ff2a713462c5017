package grapevine.api.internal;

import java.util.concurrent.atomic.AtomicInteger;
import okhttp3.Call;
import okhttp3.EventListener;

/**
 * Counts how often a request was sent. Only a request that was never sent has certainly changed
 * nothing. The count is a tag of the request, because one HTTP client handles many calls.
 */
final class SendCounter extends EventListener {
  @Override
  public void requestHeadersStart(Call call) {
    AtomicInteger sends = call.request().tag(AtomicInteger.class);
    if (sends != null) {
      sends.incrementAndGet();
    }
  }
}
