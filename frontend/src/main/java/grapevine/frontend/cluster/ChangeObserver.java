package grapevine.frontend.cluster;

import grapevine.common.link.LinkMessage;

/** Receives replica managers' messages about changes, on the loop's thread. Must not block. */
public interface ChangeObserver {
  ChangeObserver NONE = changes -> {};

  /** How many streams are open. Without any, replica managers send no such messages. */
  default int count() {
    return 0;
  }

  void changed(LinkMessage.Changes changes);
}
