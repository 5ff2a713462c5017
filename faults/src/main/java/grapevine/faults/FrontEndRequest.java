package grapevine.faults;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * One request to the public API, which can be sent to any front end. A write has an idempotency
 * key.
 */
record FrontEndRequest(
    String method, String path, Optional<byte[]> body, Map<String, String> headers) {
  static final String GUEST = "Grapevine-Guest";
  static final String TOKEN = "Causal-Token";
  static final String KEY = "Idempotency-Key";

  static FrontEndRequest get(String path) {
    return new FrontEndRequest("GET", path, Optional.empty(), Map.of());
  }

  static FrontEndRequest ask(String path, byte[] body) {
    return new FrontEndRequest("POST", path, Optional.of(body), Map.of());
  }

  static FrontEndRequest write(String path, byte[] body, String key) {
    return new FrontEndRequest("POST", path, Optional.of(body), Map.of(KEY, key));
  }

  static FrontEndRequest put(String path, byte[] body, String key) {
    return new FrontEndRequest("PUT", path, Optional.of(body), Map.of(KEY, key));
  }

  /** The same call, sent with the cluster's credential. */
  FrontEndRequest as(String operatorsCredential) {
    return with("Grapevine-Credential", Optional.of(operatorsCredential));
  }

  /** The same call, sent by a customer who has seen what the token names. */
  FrontEndRequest from(Optional<String> guest, Optional<String> token) {
    return with(GUEST, guest).with(TOKEN, token);
  }

  FrontEndRequest with(String header, Optional<String> value) {
    Map<String, String> more = new TreeMap<>(headers);
    value.ifPresent(text -> more.put(header, text));
    return new FrontEndRequest(method, path, body, more);
  }

  boolean isWrite() {
    return headers.containsKey(KEY);
  }
}
