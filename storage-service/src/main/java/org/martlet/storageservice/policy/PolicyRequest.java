package org.martlet.storageservice.policy;

import com.google.common.base.Strings;
import com.google.common.primitives.Longs;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.ObjectPath;
import org.martlet.identity.MissingFacts;

/// A request in the terms of a policy.
///
/// @param path a bucket, an object, or the account for a list of its buckets
/// @param sender empty for an anonymous request
/// @param isTentative whether it is not known how the object is stored: its headers and tags are
///     judged at another time
/// @param facts the values that conditions compare, besides those of the sender
public record PolicyRequest(
    Action action, ObjectPath path, Optional<Principal> sender, boolean isTentative, Facts facts) {
  /// A fact that no policy can name. With it, an action of objects on a bucket is judged for all
  /// objects whose names begin with its value, also for future ones.
  public static final String EACH_FROM = "each from";

  /// The value of `aws:SourceIp` for a client who could be at any address.
  public static final String UNKNOWN_ADDRESS = "unknown";

  private static final int LONGEST_VARIABLE = 1024;
  private static final long DAY = Duration.ofDays(1).toSeconds();

  /// The facts about a request.
  @FunctionalInterface
  public interface Facts {
    /// @param key the key of a condition, see [ConditionKey#name]
    /// @return null if the request has no such value
    @Nullable String of(String key);

    /// All values of a key that can have several.
    default List<String> all(String key) {
      String value = of(key);
      return value == null ? List.of() : List.of(value);
    }

    /// Remembers what conditions have said about the request's values.
    default Comparisons comparisons() {
      return new Comparisons();
    }

    /// Whether a client sent the request. Statements about addresses, TLS or signatures do not
    /// apply to what the cluster does by itself.
    default boolean hasClient() {
      return true;
    }

    /// These facts, and behind them others.
    default Facts or(Facts others) {
      Facts first = this;
      return new Facts() {
        @Override
        public @Nullable String of(String key) {
          String value = first.of(key);
          return value == null ? others.of(key) : value;
        }

        @Override
        public List<String> all(String key) {
          List<String> values = first.all(key);
          return values.isEmpty() ? others.all(key) : values;
        }

        @Override
        public Comparisons comparisons() {
          return first.comparisons();
        }

        @Override
        public boolean hasClient() {
          return first.hasClient();
        }
      };
    }
  }

  /// The same request for an object with these tags. Facts that the request has itself come first.
  public PolicyRequest withTags(Map<String, String> tags) {
    return tags.isEmpty()
        ? this
        : new PolicyRequest(
            action,
            path,
            sender,
            isTentative,
            facts.or(key -> TagSource.OBJECT.valueOf(key, tags)));
  }

  /// The values that a condition compares, see [ConditionKey#isSet]; none if the request has none.
  List<String> valuesOf(ConditionKey key) {
    List<String> values = key.isOfOthers(action) ? List.of() : facts.all(key.name());
    if (!values.isEmpty()) {
      return values;
    }
    return switch (key.name()) {
      case "aws:principalisawsservice", "aws:viaawsservice" ->
          sender.isPresent() ? List.of("false") : List.of();
      case "aws:principaltype" -> List.of(sender.map(UserFacts::type).orElse("Anonymous"));
      case "aws:resourceaccount", "s3:resourceaccount" -> List.of(path.account(), tenant());
      case ConditionKey.RETENTION_DAYS -> retentionDays();
      default -> sender.map(who -> UserFacts.of(who, key.name())).orElse(List.of());
    };
  }

  /// The same, also spelled with these account numbers. Other numbers stay out of reach of patterns
  /// that were written for names.
  List<String> valuesOf(ConditionKey key, Set<String> numbers) {
    List<String> values = valuesOf(key);
    if (numbers.isEmpty() || values.isEmpty()) {
      return values;
    }
    Optional<Principal> who = sender.filter(any -> key.name().startsWith("aws:principal"));
    String number = AccountNumber.of(who.map(Principal::tenant).orElse(tenant()));
    if (!numbers.contains(number)) {
      return values;
    }
    String spelled =
        who.filter(any -> key.type() == ConditionKey.Type.ARN)
            .map(user -> UserFacts.arn(user, number))
            .orElse(number);
    boolean isNamesake = who.isPresent() && isFromOtherAccount() && number.equals(accountNumber());
    return isNamesake
        ? values.stream().filter(value -> !value.equals(spelled)).toList()
        : Stream.concat(values.stream(), Stream.of(spelled)).toList();
  }

  /// That of the account which the request is about.
  String accountNumber() {
    return AccountNumber.of(tenant());
  }

  boolean isFromOtherAccount() {
    return sender.filter(who -> !who.isUserOf(path.account())).isPresent();
  }

  private String tenant() {
    return path.account().substring(path.account().indexOf('_') + 1);
  }

  /// A day that has begun counts.
  private List<String> retentionDays() {
    Long until = Longs.tryParse(Strings.nullToEmpty(facts.of(ConditionKey.RETAIN_UNTIL)));
    Long now = Longs.tryParse(Strings.nullToEmpty(facts.of("aws:epochtime")));
    return until == null || now == null
        ? List.of()
        : List.of(Long.toString(Math.ceilDiv(until - now, DAY)));
  }

  /// Whether the client's address is unknown, or the sender may have values that its session lacks.
  /// Then a denial applies, and a grant does not.
  boolean lacks(ConditionKey key) {
    if (key.type() == ConditionKey.Type.ADDRESS) {
      return UNKNOWN_ADDRESS.equals(facts.of(key.name()));
    }
    return key.type() == ConditionKey.Type.CLAIM
        && sender.filter(who -> MissingFacts.has(who.grants().facts(), key.name())).isPresent();
  }

  /// False if a variable has several values, a very long one, or one that the session [#lacks].
  boolean canFill(List<Template> templates) {
    for (Template template : templates) {
      for (ConditionKey key : template.variables()) {
        List<String> values = valuesOf(key);
        if (lacks(key)
            || (!values.isEmpty()
                && ((key.isSet() && values.size() > 1)
                    || values.getFirst().length() > LONGEST_VARIABLE))) {
          return false;
        }
      }
    }
    return true;
  }

  boolean isOfAllObjects() {
    return action.on() == Action.On.OBJECT && path.object() == null;
  }

  /// Whether it must be allowed for each of several objects: see [#EACH_FROM].
  boolean isOfEachObject() {
    return isOfAllObjects() && facts.of(EACH_FROM) != null;
  }

  /// The beginning of the resources of all its objects.
  String beginning() {
    return resource() + "/" + Strings.nullToEmpty(facts.of(EACH_FROM));
  }

  /// The path in the form of a policy's resources.
  String resource() {
    String bucket = Strings.nullToEmpty(path.container());
    return path.object() == null ? bucket : bucket + "/" + path.object();
  }
}
