package org.martlet.objectserver.server.object;

import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Register;
import org.martlet.objectserver.state.Registers;

/// Converts between the registers of the protocol and those of a record.
final class RegisterKinds {
  private RegisterKinds() {}

  private static int kind(Register register) {
    return switch (register) {
      case TAGS -> Registers.TAGS;
      case ACL -> Registers.ACL;
      case RETENTION -> Registers.RETENTION;
      case LEGAL_HOLD -> Registers.LEGAL_HOLD;
      case RETENTION_ORIGIN -> Registers.RETENTION_ORIGIN;
      case LEGAL_HOLD_ORIGIN -> Registers.LEGAL_HOLD_ORIGIN;
      case SENT_0, SENT_1, SENT_2, SENT_3 -> Registers.FIRST_SENT + Register.SENT.indexOf(register);
      case DISPLACED -> Registers.DISPLACED;
    };
  }

  /// The values by kind, in a new map.
  static Map<Integer, String> of(Map<Register, String> values) {
    Map<Integer, String> byKind = new TreeMap<>();
    values.forEach((register, value) -> byKind.put(kind(register), value));
    return byKind;
  }

  /// The registers of a new body.
  static Registers ofPut(Map<Register, String> values, Timestamp data) {
    if (values.isEmpty()) {
      return Registers.NONE;
    }
    Map<Integer, Registers.Register> set = new TreeMap<>();
    values.forEach(
        (register, value) -> {
          if (!value.isEmpty()) {
            set.put(kind(register), new Registers.Register(data, value));
          }
        });
    return Registers.of(set);
  }

  /// Adds the values and their clocks to the response to a read.
  static void write(Registers registers, Headers to) {
    for (Register register : Register.values()) {
      Registers.@Nullable Register stored = registers.byKind().get(kind(register));
      if (stored != null) {
        if (!stored.value().isEmpty()) {
          to.set(register.header(), stored.value());
        }
        to.set(register.clockHeader(), stored.clock().internal());
      }
    }
  }
}
