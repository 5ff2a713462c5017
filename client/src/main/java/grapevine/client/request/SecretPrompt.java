package grapevine.client.request;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Asks the person at the terminal for a password or a code, and does not show what they type. */
@NullMarked
public interface SecretPrompt {
  /** For a connection that has no person behind it. */
  SecretPrompt NOBODY = question -> Optional.empty();

  /** Empty if there is no terminal, or if its input has ended. */
  Optional<String> ask(String question);
}
