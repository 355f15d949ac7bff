package org.martlet.storageservice.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.martlet.common.model.AddressRange;
import org.martlet.storageservice.policy.PolicyCondition.Quantifier;
import tools.jackson.databind.JsonNode;

/// Reads the conditions of a statement: `{"IpAddress": {"aws:SourceIp": ["192.0.2.0/24"]}}`.
final class ConditionReader {
  private static final String IF_EXISTS = "ifexists";

  private static final int LONGEST_PATTERN = 256;

  /// Keys that restrict a statement to certain users. `aws:username` does not: every account can
  /// have a user of that name.
  private static final Set<String> NAMES =
      Set.of("aws:principalaccount", "aws:principalarn", "aws:userid");

  private ConditionReader() {}

  /// An operator as written in a policy, e.g. `StringNotEqualsIfExists`.
  private record Written(
      Quantifier quantifier, Operator operator, boolean isNegated, boolean ifExists) {
    static Written of(String text) {
      String lower = Actions.lower(text);
      Quantifier quantifier =
          switch (lower.substring(0, lower.indexOf(':') + 1)) {
            case "foranyvalue:" -> Quantifier.FOR_ANY_VALUE;
            case "forallvalues:" -> Quantifier.FOR_ALL_VALUES;
            default -> Quantifier.NONE;
          };
      String name = quantifier == Quantifier.NONE ? lower : lower.substring(lower.indexOf(':') + 1);
      boolean ifExists = name.endsWith(IF_EXISTS);
      String plain = ifExists ? name.substring(0, name.length() - IF_EXISTS.length()) : name;
      String positive = plain.replaceFirst("^(string|arn|numeric|date|)not", "$1");
      Optional<Operator> operator = Operator.of(positive);
      boolean isKnown =
          operator.isPresent()
              && (positive.equals(plain) || hasOpposite(operator.get()))
              && !(ifExists && operator.get() == Operator.NULL);
      if (!isKnown) {
        throw new IllegalArgumentException("\"" + text + "\" is no condition that is known here.");
      }
      return new Written(quantifier, operator.get(), !positive.equals(plain), ifExists);
    }

    private static boolean hasOpposite(Operator operator) {
      return switch (operator) {
        case STRING_EQUALS,
            STRING_EQUALS_IGNORE_CASE,
            STRING_LIKE,
            ARN_EQUALS,
            ARN_LIKE,
            NUMERIC_EQUALS,
            DATE_EQUALS,
            IP_ADDRESS ->
            true;
        default -> false;
      };
    }
  }

  static List<PolicyCondition> read(JsonNode conditions) {
    List<PolicyCondition> read = new ArrayList<>();
    if (conditions.isMissingNode()) {
      return read;
    }
    for (Map.Entry<String, JsonNode> one : Texts.fields(conditions, "Condition")) {
      Written operator = Written.of(one.getKey());
      for (Map.Entry<String, JsonNode> about : Texts.fields(one.getValue(), one.getKey())) {
        read.add(condition(one.getKey(), operator, about.getKey(), about.getValue()));
      }
    }
    return read;
  }

  private static PolicyCondition condition(
      String written, Written how, String about, JsonNode values) {
    ConditionKey key =
        ConditionKey.of(about)
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "Conditions on \"" + about + "\" are not possible here."));
    if (!how.operator.takes(key.type())) {
      throw new IllegalArgumentException(written + " does not go with " + about + ".");
    }
    List<String> wanted = new ArrayList<>();
    List<Template> templates = new ArrayList<>();
    for (String value : Texts.of(values, about)) {
      if (how.operator.hasPatterns() && value.length() > LONGEST_PATTERN) {
        throw new IllegalArgumentException(
            "A value for " + written + " has at most " + LONGEST_PATTERN + " characters.");
      }
      if (!how.operator.accepts(value)) {
        throw new IllegalArgumentException("\"" + value + "\" is no value for " + written + ".");
      }
      if (value.contains("${")) {
        templates.add(new Template(value));
      } else {
        wanted.add(value);
      }
    }
    return new PolicyCondition(
        key,
        how.quantifier,
        how.operator,
        how.isNegated,
        how.ifExists,
        how.operator.comparedWithAny(wanted),
        templates,
        key.hasAccount() ? AccountNumber.in(Texts.of(values, about)) : Set.of());
  }

  /// Whether the conditions restrict a statement to certain users or addresses.
  ///
  /// Very large ranges do not count as a restriction: as at Amazon, a range needs at least `/8`, or
  /// `/32` with IPv6.
  static boolean nameSomebody(JsonNode conditions) {
    if (conditions.isMissingNode()) {
      return false;
    }
    for (Map.Entry<String, JsonNode> one : conditions.properties()) {
      Written how = Written.of(one.getKey());
      for (Map.Entry<String, JsonNode> about : one.getValue().properties()) {
        List<String> values = Texts.of(about.getValue(), about.getKey());
        String key = Actions.lower(about.getKey());
        boolean isFixed =
            !how.isNegated
                && !how.ifExists
                && how.operator != Operator.NULL
                && how.quantifier != Quantifier.FOR_ALL_VALUES;
        if (isFixed
            && (NAMES.contains(key) || key.equals("aws:sourceip"))
            && values.stream()
                .allMatch(value -> !value.contains("${") && isCertain(how.operator, value))) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean isCertain(Operator operator, String value) {
    return switch (operator) {
      case IP_ADDRESS ->
          AddressRange.parse(value)
              .filter(range -> range.commonBits() >= (range.addressBits() == 32 ? 8 : 32))
              .isPresent();
      case STRING_LIKE, ARN_EQUALS, ARN_LIKE -> !new Glob(value).isWild();
      default -> true;
    };
  }
}
