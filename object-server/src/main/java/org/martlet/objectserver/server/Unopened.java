package org.martlet.objectserver.server;

import org.martlet.objectserver.store.OpeningProgress;

/// Why a device of the [DeviceTable] has no open store.
sealed interface Unopened {
  /// As operators see it.
  String state();

  String reason();

  record Opening(OpeningProgress progress) implements Unopened {
    @Override
    public String state() {
      return "opening";
    }

    @Override
    public String reason() {
      return progress.text();
    }
  }

  record Refused(String reason) implements Unopened {
    @Override
    public String state() {
      return "refused";
    }
  }
}
