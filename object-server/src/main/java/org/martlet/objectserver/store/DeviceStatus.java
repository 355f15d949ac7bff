package org.martlet.objectserver.store;

import java.time.Duration;

/// The condition of a device.
public sealed interface DeviceStatus {
  /// Reads and writes.
  record Online() implements DeviceStatus {}

  /// Reads and deletes. Refuses bodies until there is more space.
  record LowSpace() implements DeviceStatus {}

  /// Reads, and deletes as long as its last bytes and its reserve files last.
  record Full() implements DeviceStatus {}

  /// A write or sync has not returned within the limit. Refuses new requests until it does.
  record Hung(Duration since) implements DeviceStatus {}

  /// Refuses everything until it is opened again: its disk failed, or it was released.
  record Offline(String reason) implements DeviceStatus {}

  /// Was closed.
  record Closed() implements DeviceStatus {}

  /// Whether requests get a real answer and no refusal, even if bodies are refused.
  default boolean answers() {
    return switch (this) {
      case Online online -> true;
      case LowSpace low -> true;
      case Full full -> true;
      case Hung hung -> false;
      case Offline offline -> false;
      case Closed closed -> false;
    };
  }
}
