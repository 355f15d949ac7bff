package org.martlet.proxyserver.s3.lock;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.protocol.S3Dates;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.storageservice.object.ObjectLockConfiguration;
import org.martlet.storageservice.object.Retention;
import org.martlet.storageservice.policy.Action;

/// The header fields that lock a new object, and that show an object's lock.
public final class LockFields {
  private static final String PREFIX = "x-amz-object-lock-";
  private static final String MODE = PREFIX + "mode";
  private static final String UNTIL = PREFIX + "retain-until-date";
  private static final String LEGAL_HOLD = PREFIX + "legal-hold";
  private static final String BYPASS = "x-amz-bypass-governance-retention";

  private LockFields() {}

  /// Whether a request wants a new object locked.
  public static boolean areIn(Headers request) {
    return request.names().stream().anyMatch(name -> FieldName.lower(name).startsWith(PREFIX));
  }

  /// Whether a request asks to bypass a retention in governance mode.
  public static boolean passesGovernance(Headers request) {
    return request.getOr(BYPASS, "").equalsIgnoreCase("true");
  }

  /// Lets a new object begin with the lock that the request asks for.
  ///
  /// @param isPossible whether its bucket has object lock
  /// @param attributes of the object
  /// @throws S3Exception `InvalidRequest` where nothing can be locked; `InvalidArgument`
  public static void add(Headers request, boolean isPossible, Instant now, Headers attributes) {
    if (!areIn(request)) {
      return;
    }
    if (!isPossible) {
      throw impossible();
    }
    String mode = request.getOr(MODE, "");
    String until = request.getOr(UNTIL, "");
    if (mode.isEmpty() != until.isEmpty()) {
      throw S3Errors.invalidArgument(
          mode.isEmpty() ? MODE : UNTIL, "", MODE + " and " + UNTIL + " must both be supplied");
    }
    String hold = request.getOr(LEGAL_HOLD, "OFF");
    ObjectLockConfiguration.begin(
        mode.isEmpty()
            ? Optional.empty()
            : Optional.of(
                retention(
                    isCompliance(mode, text -> S3Errors.invalidArgument(MODE, mode, text)),
                    UNTIL,
                    until,
                    now)),
        isOn(hold, text -> S3Errors.invalidArgument(LEGAL_HOLD, hold, text)),
        attributes);
  }

  /// The error where nothing can be locked.
  static S3Exception impossible() {
    return new S3Exception(
        ErrorCode.INVALID_REQUEST, "Bucket is missing Object Lock Configuration");
  }

  /// @param name of the header or element with the time
  /// @param until in the format of ISO 8601
  /// @throws S3Exception `InvalidArgument` for another format, or a time in the past
  static Retention retention(boolean isCompliance, String name, String until, Instant now) {
    long end;
    try {
      end = OffsetDateTime.parse(until).toInstant().plusNanos(999_999_999).getEpochSecond();
    } catch (DateTimeException e) {
      throw S3Errors.invalidArgument(
          name,
          until,
          "The retain until date must be provided in ISO 8601 format, as 2030-12-31T00:00:00Z");
    }
    if (end <= now.getEpochSecond()) {
      throw S3Errors.invalidArgument(name, until, "The retain until date must be in the future!");
    }
    if (end >= 1_000_000_000_000L) {
      throw S3Errors.invalidArgument(
          name, until, "The retain until date is too far in the future.");
    }
    return new Retention(isCompliance, end);
  }

  /// @param fault makes the error for an unknown mode
  static boolean isCompliance(String mode, Function<String, S3Exception> fault) {
    return switch (mode) {
      case "COMPLIANCE" -> true;
      case "GOVERNANCE" -> false;
      default -> throw fault.apply("Unknown wormMode directive.");
    };
  }

  /// @param fault makes the error for anything but `ON` and `OFF`
  static boolean isOn(String status, Function<String, S3Exception> fault) {
    return switch (status) {
      case "ON" -> true;
      case "OFF" -> false;
      default -> throw fault.apply("Legal Hold must be either of 'ON' or 'OFF'");
    };
  }

  /// Shows the lock of an object that was read, as far as the caller may see it.
  public static void show(Headers attributes, Predicate<Action> maySee, Headers answer) {
    ObjectLockConfiguration.retentionIn(attributes)
        .filter(shown -> maySee.test(Action.GET_OBJECT_RETENTION))
        .ifPresent(
            retention ->
                answer.set(MODE, retention.mode()).set(UNTIL, S3Dates.format(retention.until())));
    ObjectLockConfiguration.holdIn(attributes)
        .filter(shown -> maySee.test(Action.GET_OBJECT_LEGAL_HOLD))
        .ifPresent(isHeld -> answer.set(LEGAL_HOLD, isHeld ? "ON" : "OFF"));
  }
}
