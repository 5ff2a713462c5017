package grapevine.client.demo;

import java.nio.file.Path;
import java.util.List;

/** The cluster on which the demo runs. */
public interface DemoCluster {
  /** At least two. */
  List<String> frontEnds();

  /** The cluster's credential, which makes a call an operator's. */
  String credential();

  /** The folder for the session files. */
  Path folder();

  /** Kills the process without warning, like a power cut. */
  void kill(String replicaManager);

  void bringBack(String replicaManager);
}
