package org.martlet.cli.user;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.martlet.proxyserver.auth.api.KeyRequests.KeyInfo;
import org.martlet.storageservice.policy.IdentityPolicy;
import org.martlet.storageservice.policy.minio.MinioPolicy;
import tools.jackson.databind.JsonNode;

/// All by which a file ends or limits an access key, in the fields of the key or of its user.
///
/// - Errors: an [IllegalArgumentException] for a value that is not understood. It quotes none: in a
///   table with shifted columns, that could be a secret.
///
/// @param end why the key does not work any more, such as "it is turned off"
/// @param lost in words, the limits that a key cannot have here
public record KeyLimits(
    Optional<String> end,
    Optional<Instant> expires,
    boolean readOnly,
    Optional<IdentityPolicy> policy,
    List<String> lost) {
  static final KeyLimits NONE =
      new KeyLimits(Optional.empty(), Optional.empty(), false, Optional.empty(), List.of());

  /// `mc` says `success` of its own command.
  private static final Set<String> ON = Set.of("on", "enabled", "active", "valid", "success");

  private static final Set<String> OFF =
      Set.of("off", "disabled", "inactive", "suspended", "expired", "revoked", "deleted", "locked");
  private static final Set<String> NEVER =
      Set.of("", "-", "0", "never", "no-expiry", "none", "n/a");
  private static final long MOST_SECONDS = 100_000_000_000L;

  /// Adds what a field says.
  ///
  /// @param holder the object that has the field
  /// @param key the object that has the key: the same, or one inside it
  KeyLimits with(String name, JsonNode holder, JsonNode key) {
    JsonNode value = holder.path(name);
    if (isBlank(value)) {
      return this;
    }
    return switch (KeyField.of(name)) {
      case STATUS -> isOn(name, value) ? this : ended("it is turned off");
      case ON -> isTrue(name, value) ? this : ended("it is turned off");
      case OFF -> isTrue(name, value) ? ended("it is turned off or has ended") : this;
      case TOKEN -> ended("it is a temporary key");
      case EXPIRY -> expiry(name, value).map(this::until).orElse(this);
      case READ_ONLY -> isTrue(name, value) ? reading() : this;
      case POLICY -> withPolicy(name, holder);
      case PARENT -> losing("the status and the policies of MinIO's user " + value.asString(""));
      case OPERATIONS -> allowing(name, value.asString(""), "read,write,delete");
      case SUBUSERS ->
          value
              .valueStream()
              .filter(subuser -> subuser.path("id").equals(key.path("user")))
              .findFirst()
              .map(own -> allowing(name, own.path("permissions").asString(""), "full-control"))
              .orElse(this);
      case QUOTA -> value.path("enabled").asBoolean(true) ? losing("its " + name) : this;
      case LIMIT -> losing("its " + name);
      case ID, SECRET, USER, REMARK, UNKNOWN -> this;
    };
  }

  /// Ends a key that has expired.
  KeyLimits at(Instant now) {
    return expires.filter(at -> !at.isAfter(now)).map(at -> ended("it expired " + at)).orElse(this);
  }

  /// Adds those limits of a stored key that are of another kind.
  KeyLimits keeping(KeyInfo stored) {
    return new KeyLimits(
        end,
        expires.or(stored::expires),
        readOnly || stored.readOnly(),
        policy.or(() -> stored.policy().map(IdentityPolicy::stored)),
        lost);
  }

  KeyLimits losing(String limit) {
    return new KeyLimits(
        end, expires, readOnly, policy, Stream.concat(lost.stream(), Stream.of(limit)).toList());
  }

  private KeyLimits ended(String why) {
    return new KeyLimits(end.or(() -> Optional.of(why)), expires, readOnly, policy, lost);
  }

  private KeyLimits until(Instant at) {
    Optional<Instant> first =
        Stream.concat(expires.stream(), Stream.of(at)).min(Comparator.naturalOrder());
    return new KeyLimits(end, first, readOnly, policy, lost);
  }

  private KeyLimits reading() {
    return new KeyLimits(end, expires, true, policy, lost);
  }

  private KeyLimits allowing(String name, String rights, String all) {
    if (rights.replace(" ", "").equals(all) || rights.equals("*")) {
      return this;
    }
    return rights.equals("read") ? reading() : losing("its " + name + " with \"" + rights + "\"");
  }

  /// Martlet prints a policy as a text, and MinIO as an object.
  private KeyLimits withPolicy(String name, JsonNode holder) {
    JsonNode value = holder.path(name);
    if (isInherited(value) || holder.path("impliedPolicy").asBoolean(false)) {
      return this;
    }
    boolean isText = value.isString() && value.stringValue().stripLeading().startsWith("{");
    if (policy.isPresent() || !(isText || value.has("Statement"))) {
      return losing("its " + name);
    }
    IdentityPolicy read =
        isText ? IdentityPolicy.read(value.stringValue()) : MinioPolicy.read(value);
    return new KeyLimits(end, expires, readOnly, Optional.of(read), lost);
  }

  /// Whether this is what MinIO writes for a service account that has all rights of its user. A
  /// document with a version and no statements allows nothing.
  public static boolean isInherited(JsonNode policy) {
    return isBlank(policy)
        || (policy.isObject() && policy.valueStream().allMatch(KeyLimits::isBlank));
  }

  private static boolean isBlank(JsonNode value) {
    return value.isMissingNode()
        || value.isNull()
        || (value.isContainer() && value.isEmpty())
        || (value.isString() && value.stringValue().isBlank());
  }

  private static String word(JsonNode value) {
    return value.asString("?").strip().toLowerCase(Locale.ROOT);
  }

  private static boolean isOn(String name, JsonNode value) {
    if (!ON.contains(word(value)) && !OFF.contains(word(value))) {
      throw new IllegalArgumentException(name + " must be a word such as enabled or disabled");
    }
    return ON.contains(word(value));
  }

  private static boolean isTrue(String name, JsonNode value) {
    return switch (word(value)) {
      case "true", "yes", "y", "1" -> true;
      case "false", "no", "n", "0" -> false;
      default -> throw new IllegalArgumentException(name + " must be true or false");
    };
  }

  /// Reads the time at which a key ends: as in RFC 3339, as Go prints it, or since 1970. A day ends
  /// a key when it begins in UTC.
  ///
  /// @return empty for never, for which MinIO writes the beginning of 1970 or of the year 1
  public static Optional<Instant> expiry(String name, JsonNode value) {
    String text = word(value);
    if (isBlank(value) || NEVER.contains(text)) {
      return Optional.empty();
    }
    try {
      Instant at = moment(text.toUpperCase(Locale.ROOT));
      return at.equals(Instant.EPOCH) || at.equals(Instant.parse("0001-01-01T00:00:00Z"))
          ? Optional.empty()
          : Optional.of(at);
    } catch (DateTimeException e) {
      throw new IllegalArgumentException(
          name + " must be a time such as 2030-01-31T12:00:00Z, or a day such as 2030-01-31");
    }
  }

  private static Instant moment(String text) {
    if (text.matches("[0-9]{1,13}")) {
      long number = Long.parseLong(text);
      return number < MOST_SECONDS ? Instant.ofEpochSecond(number) : Instant.ofEpochMilli(number);
    }
    if (text.matches("[0-9]{4}-[0-9]{2}-[0-9]{2}")) {
      return LocalDate.parse(text).atStartOfDay().toInstant(ZoneOffset.UTC);
    }
    return OffsetDateTime.parse(
            text.replaceFirst(" ?([+-][0-9]{2}):?([0-9]{2})( [A-Z]+)?$", "$1:$2")
                .replaceFirst(" UTC$", "Z")
                .replace(' ', 'T'))
        .toInstant();
  }
}
