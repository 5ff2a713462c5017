package grapevine.faults;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The stages of a consistency check, in sequence. */
enum RunStage {
  LOAD,
  /** The customers pause while the script ends all faults. */
  REST,
  READ_BACK;

  /** The stage that a script has written into its control file. */
  static RunStage in(Path control) {
    try {
      String word = Files.readString(control).strip();
      return word.equals("read") ? READ_BACK : word.equals("rest") ? REST : LOAD;
    } catch (IOException e) {
      return LOAD; // somebody is writing the file
    }
  }
}
