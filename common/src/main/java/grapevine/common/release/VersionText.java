package grapevine.common.release;

import picocli.CommandLine.IVersionProvider;

/** The text that the front end and the command-line tools print for {@code --version}. */
public final class VersionText implements IVersionProvider {
  @Override
  public String[] getVersion() {
    return new String[] {"grapevine " + ProcessRelease.HERE};
  }
}
