package grapevine.common;

import org.jspecify.annotations.NullMarked;

/** Writes an argument of a command that a person will paste into a shell. */
@NullMarked
public final class ShellWord {
  private ShellWord() {}

  /** Adds quotes only if the shell needs them. */
  public static String of(Object argument) {
    String text = argument.toString();
    return text.matches("[\\w./:@%+=,-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
  }
}
