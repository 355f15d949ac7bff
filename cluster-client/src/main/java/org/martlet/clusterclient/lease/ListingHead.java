package org.martlet.clusterclient.lease;

import com.google.common.primitives.Ints;
import java.math.BigInteger;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.martlet.clusterclient.backend.Settings;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;

/// What the head of a response says about an account or a container.
public record ListingHead(int status, Headers headers) {
  private static final Pattern SETTING =
      Pattern.compile(
          "x-(account|container)-(sys)?meta-.+|x-container-(read|write|sync-key|sync-to)",
          Pattern.CASE_INSENSITIVE);
  private static final Pattern WEIGHT = Pattern.compile("[0-9]{1,80}");

  static ListingHead of(Response response) {
    return new ListingHead(response.status(), response.headers());
  }

  public static ListingHead of(Settings settings) {
    return new ListingHead(settings.status(), settings.headers());
  }

  public boolean exists() {
    return status / 100 == 2;
  }

  boolean isTombstone() {
    return !exists() && deleted().isAfter(Timestamp.ZERO);
  }

  /// The earliest creation that the replica knows.
  Timestamp created() {
    return clock(BackendHeaders.TIMESTAMP);
  }

  Timestamp put() {
    return Timestamp.max(clock(BackendHeaders.PUT_TIMESTAMP), clock("X-PUT-Timestamp"));
  }

  /// A deleted account names no clock: no PUT brings it back.
  public Timestamp deleted() {
    return status == 410 || headers.getOr("X-Account-Status", "").equalsIgnoreCase("deleted")
        ? Timestamp.ofTicks(Timestamp.MAX_TICKS)
        : clock(BackendHeaders.DELETE_TIMESTAMP);
  }

  /// The storage policy of a container that exists.
  public OptionalInt policy() {
    @Nullable Integer index = Ints.tryParse(headers.getOr(BackendHeaders.POLICY_INDEX, ""));
    return index == null || !exists() ? OptionalInt.empty() : OptionalInt.of(index);
  }

  Timestamp statusChanged() {
    return clock(BackendHeaders.STATUS_CHANGED_AT);
  }

  /// Whether the replica would refuse a deletion, or outlive its tombstone.
  boolean hasContent() {
    return !headers.getOr("X-Container-Object-Count", "1").equals("0")
        || !headers.getOr("X-Container-Bytes-Used", "0").equals("0");
  }

  /// Grows with each change of a row; 0 if the replica has no listing.
  public BigInteger weight() {
    String text = headers.getOr(BackendHeaders.ROWS_WEIGHT, "");
    return WEIGHT.matcher(text).matches() ? new BigInteger(text) : BigInteger.ZERO;
  }

  /// Whether a PUT has created this replica although the other one existed.
  boolean isBlankBeside(ListingHead other) {
    return exists() && other.exists() && created().isAfter(other.created());
  }

  /// Whether this state may lack settings of the other one.
  public boolean isBehind(ListingHead other) {
    return isBlankBeside(other) || other.put().isAfter(Timestamp.max(put(), deleted()));
  }

  /// The metadata entries, by their lower-case names.
  Map<String, String> settings() {
    Map<String, String> settings = new TreeMap<>();
    headers.forEach(
        (name, value) -> {
          if (isSetting(name) && !value.isEmpty()) {
            settings.put(FieldName.lower(name), value);
          }
        });
    return settings;
  }

  /// The headers of a PUT that gives a replica this state's metadata and storage policy.
  Headers creation(Timestamp clock) {
    Headers put = Headers.of(BackendHeaders.TIMESTAMP, clock.internal());
    settings().forEach(put::set);
    policy().ifPresent(index -> put.set(BackendHeaders.POLICY_DEFAULT, index));
    return put.set(BackendHeaders.TELLS_ACCOUNT, "true");
  }

  /// These headers with the metadata and the storage policy of another state.
  Headers withSettingsOf(ListingHead other) {
    Headers joined = headers.copy().removeIf(ListingHead::isOfSettings);
    other.headers.forEach(
        (name, value) -> {
          if (isOfSettings(name)) {
            joined.add(name, value);
          }
        });
    return joined;
  }

  private static boolean isOfSettings(String name) {
    return isSetting(name) || name.equalsIgnoreCase(BackendHeaders.POLICY_INDEX);
  }

  private static boolean isSetting(String name) {
    return SETTING.matcher(name).matches();
  }

  Timestamp clock(String header) {
    return parse(headers.getOr(header, ""));
  }

  /// A missing or malformed clock counts as older than all others.
  static Timestamp parse(String clock) {
    try {
      return clock.isEmpty() ? Timestamp.ZERO : Timestamp.parse(clock);
    } catch (IllegalArgumentException e) {
      return Timestamp.ZERO;
    }
  }
}
