package org.martlet.storageservice.policy;

import java.net.InetAddress;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoublePredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.martlet.common.model.AddressRange;

/// Compares a request's values with those in a condition.
enum Operator {
  STRING_EQUALS,
  STRING_EQUALS_IGNORE_CASE,
  STRING_LIKE,
  ARN_EQUALS,
  ARN_LIKE,
  NUMERIC_EQUALS,
  NUMERIC_LESS_THAN,
  NUMERIC_LESS_THAN_EQUALS,
  NUMERIC_GREATER_THAN,
  NUMERIC_GREATER_THAN_EQUALS,
  DATE_EQUALS,
  DATE_LESS_THAN,
  DATE_LESS_THAN_EQUALS,
  DATE_GREATER_THAN,
  DATE_GREATER_THAN_EQUALS,
  BOOL,
  IP_ADDRESS,
  NULL;

  /// Short enough to be parsed exactly and quickly.
  private static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,12}(\\.[0-9]{1,3})?");

  private static final Set<String> BOOLEANS = Set.of("true", "false");

  /// The operator as a policy writes it, without `Not` and `IfExists`.
  static Optional<Operator> of(String written) {
    String name = Actions.lower(written);
    for (Operator operator : values()) {
      if (Actions.lower(operator.name()).replace("_", "").equals(name)) {
        return Optional.of(operator);
      }
    }
    return Optional.empty();
  }

  /// Whether it can compare values of this type.
  boolean takes(ConditionKey.Type type) {
    if (type == ConditionKey.Type.CLAIM) {
      return this != IP_ADDRESS;
    }
    return switch (this) {
      case STRING_EQUALS, STRING_EQUALS_IGNORE_CASE, STRING_LIKE ->
          type != ConditionKey.Type.ADDRESS && type != ConditionKey.Type.MOMENT;
      case ARN_EQUALS, ARN_LIKE -> type == ConditionKey.Type.ARN;
      case BOOL -> type == ConditionKey.Type.BOOLEAN;
      case IP_ADDRESS -> type == ConditionKey.Type.ADDRESS;
      case NULL -> true;
      default ->
          type == ConditionKey.Type.MOMENT
              || (type == ConditionKey.Type.NUMBER && name().startsWith("NUMERIC"));
    };
  }

  /// Whether `*` and `?` are wildcards.
  boolean hasPatterns() {
    return this == STRING_LIKE || this == ARN_EQUALS || this == ARN_LIKE;
  }

  /// Whether a condition with this operator can have the value.
  boolean accepts(String wanted) {
    return comparedWith(wanted).isPresent();
  }

  /// A test for values that match one of the wanted ones.
  ///
  /// @param wanted values that it [#accepts]
  Predicate<String> comparedWithAny(List<String> wanted) {
    if (hasPatterns()) {
      List<Glob> patterns = wanted.stream().map(Glob::new).toList();
      return found -> Glob.anyMatches(patterns, found);
    }
    List<Predicate<String>> tests =
        wanted.stream().map(value -> comparedWith(value).orElseThrow()).toList();
    return found -> tests.stream().anyMatch(test -> test.test(found));
  }

  /// A test for values that match the wanted one; empty if that is not valid for this operator.
  private Optional<Predicate<String>> comparedWith(String wanted) {
    return switch (this) {
      case STRING_EQUALS -> Optional.of(wanted::equals);
      case STRING_EQUALS_IGNORE_CASE -> Optional.of(wanted::equalsIgnoreCase);
      case STRING_LIKE, ARN_EQUALS, ARN_LIKE -> Optional.of(new Glob(wanted)::matches);
      case BOOL, NULL ->
          Optional.of(Actions.lower(wanted)).filter(BOOLEANS::contains).map(value -> value::equals);
      case IP_ADDRESS ->
          AddressRange.parse(wanted)
              .map(range -> found -> range.contains(InetAddress.ofLiteral(found)));
      default -> number(wanted).map(this::compared);
    };
  }

  private Predicate<String> compared(double wanted) {
    DoublePredicate test =
        switch (this) {
          case NUMERIC_LESS_THAN, DATE_LESS_THAN -> found -> found < wanted;
          case NUMERIC_LESS_THAN_EQUALS, DATE_LESS_THAN_EQUALS -> found -> found <= wanted;
          case NUMERIC_GREATER_THAN, DATE_GREATER_THAN -> found -> found > wanted;
          case NUMERIC_GREATER_THAN_EQUALS, DATE_GREATER_THAN_EQUALS -> found -> found >= wanted;
          default -> found -> found == wanted;
        };
    return found -> number(found).filter(test::test).isPresent();
  }

  /// Parses a number, or a time as seconds since 1970.
  private static Optional<Double> number(String text) {
    if (NUMBER.matcher(text).matches()) {
      return Optional.of(Double.valueOf(text));
    }
    try {
      Instant moment =
          text.indexOf('T') < 0
              ? LocalDate.parse(text).atStartOfDay(ZoneOffset.UTC).toInstant()
              : OffsetDateTime.parse(text).toInstant();
      return Optional.of((double) moment.getEpochSecond());
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }
}
