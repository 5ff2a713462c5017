package grapevine.client.request;

import grapevine.api.GrapevineException;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Makes a call that may need the code of a second factor. Only the server knows whether it does, so
 * the person is asked after it has refused the call.
 */
@NullMarked
public record CodePrompt(SecretPrompt prompt) {
  private static final int QUESTIONS_MAX = 3;

  /**
   * @param first the code for the first attempt; null for none
   * @param call makes the call with a code, or with null
   */
  public <T> T call(@Nullable String first, Function<@Nullable String, T> call) {
    String code = first;
    for (int questions = 0; ; questions++) {
      try {
        return call.apply(code);
      } catch (GrapevineException e) {
        boolean isWrong = e.code().equals("CODE_WRONG");
        if (questions == QUESTIONS_MAX || !(isWrong || e.code().equals("CODE_REQUIRED"))) {
          throw e;
        }
        String question =
            isWrong
                ? "That code is wrong or used. Type the next one: "
                : "Code from your authenticator app, or a recovery code: ";
        code = prompt.ask(question).orElseThrow(() -> e);
      }
    }
  }
}
