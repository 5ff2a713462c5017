package grapevine.frontend.api.restaurants;

import grapevine.frontend.http.Problem;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.RequestRefused;

/** Refuses an edit of a restaurant, and names the field that is wrong. */
final class EditRefused {
  private EditRefused() {}

  static void unless(boolean isValid, String pointer, String otherwise) {
    if (!isValid) {
      throw at(pointer, otherwise);
    }
  }

  static RequestRefused at(String pointer, String detail) {
    return Problem.of(ProblemCode.EDIT_INVALID, detail).with("pointer", pointer).refused();
  }
}
