package grapevine.common.release;

import picocli.CommandLine.IVersionProvider;

/** What the front end and the tools answer to {@code --version}. */
public final class VersionText implements IVersionProvider {
  @Override
  public String[] getVersion() {
    return new String[] {"grapevine " + ProcessRelease.HERE};
  }
}
