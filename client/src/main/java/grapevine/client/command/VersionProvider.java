package grapevine.client.command;

import grapevine.common.release.FeatureLevel;
import grapevine.common.release.ProcessRelease;
import picocli.CommandLine.IVersionProvider;

/**
 * Provides the output of {@code --version}: the release, the feature level and the commit. The
 * script {@code ./grapevine} passes the commit in an environment variable.
 */
final class VersionProvider implements IVersionProvider {
  @Override
  public String[] getVersion() {
    return new String[] {
      "grapevine %s, commit ${env:GRAPEVINE_COMMIT:-unknown}, feature level %d"
          .formatted(ProcessRelease.HERE, FeatureLevel.KNOWN)
    };
  }
}
