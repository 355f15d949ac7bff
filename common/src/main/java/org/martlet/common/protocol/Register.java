package org.martlet.common.protocol;

import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.martlet.common.http.Headers;

/// A value with a clock of its own that belongs to one body. An empty value clears it.
public enum Register {
  TAGS("Tags", BackendHeaders.TAGS_TIMESTAMP),
  ACL("Acl", BackendHeaders.ACL_TIMESTAMP),
  /// `<until, 12 digits of seconds> COMPLIANCE`, or `GOVERNANCE`.
  RETENTION("Retention", BackendHeaders.RETENTION_TIMESTAMP),
  /// `ON`.
  LEGAL_HOLD("Legal-Hold", BackendHeaders.LEGAL_HOLD_TIMESTAMP),
  /// The clock that a replicated retention has where it was decided.
  RETENTION_ORIGIN("Retention-Origin"),
  /// The same for a legal hold.
  LEGAL_HOLD_ORIGIN("Legal-Hold-Origin"),
  /// What the mirror in the bucket's first slot has sent.
  SENT_0("Sent-0"),
  SENT_1("Sent-1"),
  SENT_2("Sent-2"),
  SENT_3("Sent-3"),
  /// Its clock says when a mirror has brought a successor with an old date.
  DISPLACED("Displaced");

  /// Those that clients set. The others are notes of mirrors.
  public static final List<Register> OF_CLIENTS = List.of(TAGS, ACL, RETENTION, LEGAL_HOLD);

  /// By the slots of mirrors.
  public static final List<Register> SENT = List.of(SENT_0, SENT_1, SENT_2, SENT_3);

  /// The longest value, in UTF-8. It is part of the disk format: devices read no longer one.
  public static final int MAX_BYTES = 12 * 1024;

  private static final List<Register> ALL = List.of(values());
  private static final Pattern UNTIL = Pattern.compile("[0-9]{12} (COMPLIANCE|GOVERNANCE)");

  private final String header;
  private final String clockHeader;

  Register(String name) {
    this(name, "X-Backend-" + name + "-Timestamp");
  }

  Register(String name, String clockHeader) {
    this.header = BackendHeaders.REGISTER_PREFIX + name;
    this.clockHeader = clockHeader;
  }

  /// The registers among the fields of a request or the attributes of an object.
  public static Map<Register, String> in(Headers fields) {
    Map<Register, String> found = Map.of();
    for (Register register : ALL) {
      String value = fields.get(register.header);
      if (value != null) {
        found = found.isEmpty() ? new EnumMap<>(Register.class) : found;
        found.put(register, value);
      }
    }
    return found;
  }

  /// The name of the field with its value.
  public String header() {
    return header;
  }

  /// The name of the field with its clock, in the response to a GET or HEAD.
  public String clockHeader() {
    return clockHeader;
  }

  /// Whether it belongs to Object Lock.
  public boolean isLock() {
    return this == RETENTION || this == LEGAL_HOLD;
  }

  /// Whether it can have this value.
  public boolean takes(String value) {
    return value.isEmpty()
        || switch (this) {
          case RETENTION -> UNTIL.matcher(value).matches();
          case LEGAL_HOLD -> value.equals("ON");
          case TAGS,
              ACL,
              RETENTION_ORIGIN,
              LEGAL_HOLD_ORIGIN,
              SENT_0,
              SENT_1,
              SENT_2,
              SENT_3,
              DISPLACED ->
              value.getBytes(StandardCharsets.UTF_8).length <= MAX_BYTES;
        };
  }
}
