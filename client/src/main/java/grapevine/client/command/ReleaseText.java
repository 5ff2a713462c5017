package grapevine.client.command;

import grapevine.common.release.FeatureLevel;
import grapevine.common.release.ProcessRelease;
import picocli.CommandLine.IVersionProvider;

/**
 * The answer to {@code --version}: release and feature level as the cluster shows them, and the
 * commit, which only {@code ./grapevine} knows.
 */
final class ReleaseText implements IVersionProvider {
  @Override
  public String[] getVersion() {
    return new String[] {
      "grapevine %s, commit ${env:GRAPEVINE_COMMIT:-unknown}, feature level %d"
          .formatted(ProcessRelease.HERE, FeatureLevel.KNOWN)
    };
  }
}
