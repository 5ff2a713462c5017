package grapevine.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The state of an account's second factor, as {@link AccountSecurity#secondFactor} reads it. */
@NullMarked
public final class SecondFactor extends Document {
  SecondFactor(JsonNode json) {
    super(json);
  }

  /** Whether a login needs a code. */
  public boolean isEnrolled() {
    return isTrue("enrolled");
  }

  /** When it was turned on; empty while it is off. */
  public Optional<Instant> enrolledAt() {
    return time("enrolledAt");
  }

  /** How many recovery codes are unused; 0 while it is off. */
  public int recoveryCodesLeft() {
    return at("recoveryCodesLeft").asInt();
  }

  /** Whether the owner of a restaurant requires it of this account, as a manager. */
  public boolean isRequired() {
    return isTrue("required");
  }
}
