package grapevine.client.dialogue;

import grapevine.ordering.Bounds;
import grapevine.ordering.text.TextCleaner;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Asks for the customer's name, address and notes, one field at a time. Typing {@code b} goes back
 * one field.
 */
record AddressStep(DialogueContext conversation) {
  private static final int TEXT_CHARS_MAX = 100;
  private static final int NOTE_CHARS_MAX = 500;
  private static final String PHONE = "Phone";

  /** As an allergy, these answers would put a warning on the kitchen's card. */
  private static final Pattern NO_ALLERGY = Pattern.compile("(?i)(n|no|none|nothing|n/a)\\.?");

  /** One field of the address form. Pressing Enter keeps its previous value. */
  private record Field(
      String label, boolean required, int charsMax, Supplier<String> get, Consumer<String> set) {}

  DialogueStep run() {
    List<Field> fields = fields(conversation.draft());
    int at = 0;
    while (at < fields.size()) {
      PromptReply reply = ask(fields.get(at));
      if (reply.isText()) {
        at++;
      } else if (reply.isBack() && at > 0) {
        at--;
      } else {
        return conversation.backOrLeave(reply, DialogueStep.REVIEW);
      }
    }
    return DialogueStep.PLACE;
  }

  private List<Field> fields(OrderDraft draft) {
    List<Field> fields = new ArrayList<>();
    fields.add(new Field("Name", true, TEXT_CHARS_MAX, () -> draft.name, v -> draft.name = v));
    if (!draft.collection) {
      fields.add(
          new Field(
              "House and street", true, TEXT_CHARS_MAX, () -> draft.line1, v -> draft.line1 = v));
      fields.add(
          new Field(
              "Address line 2", false, TEXT_CHARS_MAX, () -> draft.line2, v -> draft.line2 = v));
    }
    fields.add(new Field(PHONE, true, TEXT_CHARS_MAX, () -> draft.phone, v -> draft.phone = v));
    // Piped answers have no line for this.
    if (conversation.prompt().isPerson()) {
      fields.add(
          new Field(
              "Allergy or intolerance",
              false,
              Bounds.ALLERGY_CHARS,
              () -> draft.allergy,
              v -> draft.allergy = NO_ALLERGY.matcher(v).matches() ? "" : v));
    }
    fields.add(new Field("Note", false, NOTE_CHARS_MAX, () -> draft.note, v -> draft.note = v));
    return fields;
  }

  private PromptReply ask(Field field) {
    while (true) {
      String old = field.get().get();
      String hint =
          old.isEmpty() ? (field.required() ? "" : " (Enter for none)") : " [" + old + "]";
      PromptReply reply =
          conversation.ask(
              field.label() + hint,
              "The restaurant sees this, and the courier all but an allergy. Enter keeps the text in"
                  + " brackets, - clears it.");
      if (!reply.isText()) {
        return reply;
      }
      String value = reply.text().isEmpty() ? old : reply.text();
      value = value.equals("-") ? "" : value;
      if (value.isEmpty() && field.required()) {
        conversation.screen().line("Please fill this in.");
      } else if (TextCleaner.length(value) > field.charsMax()) {
        conversation.screen().line("Please use at most " + field.charsMax() + " characters.");
      } else if (isTypedWithoutNumber(field, value)) {
        conversation.say("A phone number has at least " + Bounds.PHONE_DIGITS_MIN + " digits.");
      } else {
        field.set().accept(value);
        return reply;
      }
    }
  }

  /** Piped answers have no line for a second try, so the server refuses those. */
  private boolean isTypedWithoutNumber(Field field, String value) {
    return field.label().equals(PHONE)
        && conversation.prompt().isPerson()
        && value.chars().filter(Character::isDigit).count() < Bounds.PHONE_DIGITS_MIN;
  }
}
