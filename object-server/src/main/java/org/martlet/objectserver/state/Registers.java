package org.martlet.objectserver.state;

import static org.martlet.common.protocol.Register.MAX_BYTES;

import com.google.common.collect.Maps;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.Timestamp;

/// Values that clients can set on one body separately, without a new body: tags, access, locks. A
/// POST does not change them. Each register has its own clock. Merging keeps the largest value of
/// each.
///
/// - Order in one register: clock, then the unsigned order of the value's UTF-8 bytes. In
///   [#RETENTION], `COMPLIANCE` comes before anything else. Extending a retention keeps its clock,
///   so the later of two dates wins.
/// - Shape: u8 count, then by rising kind u8 kind, u64 ticks, u64 offset, u32 length, value;
///   little-endian. Kinds that this program does not know are kept.
/// - Threads: any; immutable.
public final class Registers {
  public static final int TAGS = 1;
  public static final int ACL = 2;

  /// `<until, 12 digits of seconds> COMPLIANCE`, or `GOVERNANCE`.
  public static final int RETENTION = 3;

  /// `ON`, or empty.
  public static final int LEGAL_HOLD = 4;

  /// `REMOVED` if a version is to be removed that may be locked elsewhere.
  public static final int REMOVAL = 5;

  /// `REMOVE` or `REMOVE BYPASS` after the decision to remove a version that can be locked;
  /// otherwise empty. Each change of a lock also sets it, so that its clock is that of the last
  /// decision.
  public static final int DECISION = 6;

  public static final int RETENTION_ORIGIN = 7;
  public static final int LEGAL_HOLD_ORIGIN = 8;

  /// The first of four, one for each mirror of the bucket.
  public static final int FIRST_SENT = 9;

  public static final int DISPLACED = 13;

  /// `END` or `HIDE`: see [org.martlet.common.protocol.RemovalIntent].
  public static final int INTENT = 14;

  public static final Registers NONE = new Registers(new TreeMap<>());

  /// The most registers of a body.
  public static final int MAX_COUNT = 16;

  /// For this long, a late lock can still save a removed version.
  private static final long REMOVAL_SECONDS = 7 * 24 * 3600;

  private static final int HEAD_BYTES = 1 + 2 * Long.BYTES + Integer.BYTES;
  private static final int UNTIL_DIGITS = 12;
  private static final String REMOVED_BYPASS = "REMOVED BYPASS";

  private final NavigableMap<Integer, Register> byKind;
  private final byte[] encoded;

  /// One register.
  public record Register(Timestamp clock, String value) {}

  private Registers(NavigableMap<Integer, Register> byKind) {
    this.byKind = Collections.unmodifiableNavigableMap(byKind);
    this.encoded = encode(byKind);
  }

  /// @throws IllegalArgumentException if there are too many, or a value is too long
  public static Registers of(Map<Integer, Register> byKind) {
    return byKind.isEmpty() ? NONE : new Registers(new TreeMap<>(byKind));
  }

  private static byte[] encode(NavigableMap<Integer, Register> byKind) {
    if (byKind.size() > MAX_COUNT) {
      throw new IllegalArgumentException("too many registers: " + byKind.size());
    }
    byte[][] values = new byte[byKind.size()][];
    int length = 1;
    int next = 0;
    for (Register register : byKind.values()) {
      byte[] value = register.value().getBytes(StandardCharsets.UTF_8);
      if (value.length > MAX_BYTES) {
        throw new IllegalArgumentException("a register of " + value.length + " bytes");
      }
      length += HEAD_BYTES + value.length;
      values[next++] = value;
    }
    ByteBuffer to = ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
    to.put((byte) byKind.size());
    next = 0;
    for (Map.Entry<Integer, Register> register : byKind.entrySet()) {
      Timestamp clock = register.getValue().clock();
      to.put(register.getKey().byteValue()).putLong(clock.ticks()).putLong(clock.offset());
      to.putInt(values[next].length).put(values[next++]);
    }
    return to.array();
  }

  /// Reads the encoded form from a little-endian buffer and advances it.
  ///
  /// @throws BufferUnderflowException or [IllegalArgumentException] if the bytes are not valid
  public static Registers read(ByteBuffer from) {
    int count = from.get();
    if (count < 1 || count > MAX_COUNT) {
      throw new IllegalArgumentException("there cannot be " + count + " registers");
    }
    TreeMap<Integer, Register> byKind = new TreeMap<>();
    for (int i = 0; i < count; i++) {
      int kind = Byte.toUnsignedInt(from.get());
      if (!byKind.isEmpty() && byKind.lastKey() >= kind) {
        throw new IllegalArgumentException("registers are out of order");
      }
      Timestamp clock = new Timestamp(from.getLong(), from.getLong());
      int length = from.getInt();
      if (length < 0 || length > Math.min(MAX_BYTES, from.remaining())) {
        throw new BufferUnderflowException();
      }
      byte[] value = new byte[length];
      from.get(value);
      byKind.put(kind, new Register(clock, new String(value, StandardCharsets.UTF_8)));
    }
    return new Registers(byKind);
  }

  public void write(ByteBuffer to) {
    to.put(encoded);
  }

  /// Bytes of the encoded form.
  public int encodedLength() {
    return encoded.length;
  }

  public boolean isEmpty() {
    return byKind.isEmpty();
  }

  /// By kind; unmodifiable.
  public NavigableMap<Integer, Register> byKind() {
    return byKind;
  }

  /// The value of a register; empty if it was not set, or was cleared.
  public String value(int kind) {
    Register register = byKind.get(kind);
    return register == null ? "" : register.value();
  }

  /// Merges two sets: the larger value of each register wins.
  ///
  /// @return this or the other itself, if the result is equal to it
  public Registers merge(Registers other) {
    if (other.isEmpty() || equals(other)) {
      return this;
    }
    TreeMap<Integer, Register> merged = new TreeMap<>(byKind);
    other.byKind.forEach(
        (kind, theirs) -> merged.merge(kind, theirs, (a, b) -> compare(kind, a, b) >= 0 ? a : b));
    return merged.equals(byKind) ? this : merged.equals(other.byKind) ? other : of(merged);
  }

  /// Those that may have been set after the PUT with this clock. An extended retention keeps its
  /// clock, so a retention always counts.
  Registers changedSince(Timestamp put) {
    return of(
        Maps.filterEntries(
            byKind, set -> set.getKey() == RETENTION || set.getValue().clock().isAfter(put)));
  }

  private static int compare(int kind, Register a, Register b) {
    int order = kind == RETENTION ? Boolean.compare(isCompliance(a), isCompliance(b)) : 0;
    if (order == 0) {
      order = a.clock().compareTo(b.clock());
    }
    return order != 0
        ? order
        : Arrays.compareUnsigned(
            a.value().getBytes(StandardCharsets.UTF_8), b.value().getBytes(StandardCharsets.UTF_8));
  }

  private static boolean isCompliance(Register retention) {
    return retention.value().endsWith(" COMPLIANCE");
  }

  /// The time until which nobody may delete the body, in seconds since the epoch; 0 without a
  /// retention.
  public long retainedUntil() {
    return retainedUntil(value(RETENTION));
  }

  private static long retainedUntil(String value) {
    boolean number =
        value.length() > UNTIL_DIGITS
            && value.chars().limit(UNTIL_DIGITS).allMatch(c -> c >= '0' && c <= '9');
    return number ? Long.parseLong(value.substring(0, UNTIL_DIGITS)) : 0;
  }

  /// Whether a new retention may replace the present one. It may only be longer and of the same
  /// mode, unless the present one has ended, or is `GOVERNANCE` and bypassed.
  ///
  /// @param bypass whether to ignore a `GOVERNANCE` retention
  public boolean maySetRetention(String wanted, Timestamp now, boolean bypass) {
    boolean isShorter = retainedUntil(wanted) < retainedUntil();
    Register there = byKind.get(RETENTION);
    if (there != null && isCompliance(there)) {
      return wanted.endsWith(" COMPLIANCE") && !isShorter;
    }
    return bypass || !isRetained(now) || (!isShorter && !wanted.endsWith(" COMPLIANCE"));
  }

  private boolean isRetained(Timestamp now) {
    return retainedUntil() * Timestamp.TICKS_PER_SECOND > now.ticks();
  }

  /// The newest clock of all registers.
  public Timestamp newest() {
    return byKind.values().stream().map(Register::clock).reduce(Timestamp.ZERO, Timestamp::max);
  }

  /// Whether nobody may delete the body at a moment.
  ///
  /// @param bypass whether to ignore a `GOVERNANCE` retention
  public boolean isLocked(Timestamp now, boolean bypass) {
    return value(LEGAL_HOLD).equals("ON")
        || (isRetained(now) && !(bypass && !value(RETENTION).endsWith(" COMPLIANCE")));
  }

  /// Whether the body is removed: there is a removal, and no lock that forbids it. This includes
  /// locks that arrived later from another replica.
  public boolean isRemoved() {
    Register removal = byKind.get(REMOVAL);
    return removal != null && !removal.value().isEmpty() && !isLocked(removal.clock(), isBypass());
  }

  /// The value of [#REMOVAL].
  ///
  /// @param bypass whether the removal holds in spite of a `GOVERNANCE` retention
  public static String removal(boolean bypass) {
    return bypass ? REMOVED_BYPASS : "REMOVED";
  }

  private boolean isBypass() {
    return value(REMOVAL).equals(REMOVED_BYPASS);
  }

  /// When a removed body is deleted for good, in seconds since the epoch; 0 for never.
  long removedAt() {
    Register removal = byKind.get(REMOVAL);
    return removal == null || !isRemoved()
        ? 0
        : removal.clock().secondsRoundedUp() + REMOVAL_SECONDS;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Registers that && Arrays.equals(encoded, that.encoded);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(encoded);
  }

  @Override
  public String toString() {
    return byKind.toString();
  }
}
