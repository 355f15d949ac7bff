package org.martlet.storageservice.policy;

import com.google.common.base.Suppliers;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The policy of a user, a group, a key or a session: it has no `Principal`, and can name any
/// bucket.
///
/// - Threads: any; immutable.
public final class IdentityPolicy {
  private static final int LONGEST_BUCKET = 256;

  private final String text;
  private final Optional<String> sent;
  private final List<String> warnings;
  private final Supplier<Parsed> parsed;

  private record Parsed(List<Statement> statements, boolean needsTags, boolean hasDenial) {
    static Parsed of(List<Statement> all) {
      List<Statement> statements = all.stream().filter(one -> !one.actions().isEmpty()).toList();
      return new Parsed(
          statements,
          statements.stream().anyMatch(Statement::needsTags),
          statements.stream().anyMatch(one -> one.effect() == PolicyEffect.DENY));
    }
  }

  IdentityPolicy(String text, Supplier<List<Statement>> statements, List<String> warnings) {
    this(text, Optional.empty(), statements, warnings);
  }

  private IdentityPolicy(
      String text,
      Optional<String> sent,
      Supplier<List<Statement>> statements,
      List<String> warnings) {
    this.text = text;
    this.sent = sent;
    this.warnings = warnings;
    this.parsed = Suppliers.memoize(() -> Parsed.of(statements.get()));
  }

  /// @throws IllegalArgumentException with a text for the policy's author
  public static IdentityPolicy read(String json) {
    return new IdentityPolicyReader().read(json);
  }

  /// A stored policy, which is parsed when it first judges: lists need only its text. One that
  /// cannot be read, perhaps from a newer release, denies everything.
  public static IdentityPolicy stored(String json) {
    return stored(json, Optional.empty());
  }

  /// The same with the text of [#sent].
  public static IdentityPolicy stored(String json, Optional<String> sent) {
    return new IdentityPolicy(json, sent, () -> statementsOf(json), List.of());
  }

  private static List<Statement> statementsOf(String stored) {
    try {
      return read(stored).parsed.get().statements;
    } catch (IllegalArgumentException e) {
      return List.of(Statement.denyingAll("that this server cannot read"));
    }
  }

  /// Its weight in caches, in bytes.
  public int memory() {
    return PolicySyntax.memory(text) + sent.map(String::length).orElse(0);
  }

  /// Decides about a request. Denials take precedence. Empty if no statement applies.
  public Optional<Ruling> judge(PolicyRequest request) {
    return Ruling.of(parsed.get().statements, request);
  }

  /// Whether it allows a request under all circumstances. An action of objects on a bucket means
  /// all its objects.
  public boolean alwaysAllows(PolicyRequest request) {
    return has(request, one -> one.alwaysAllows(request)) && !mayDeny(request);
  }

  /// Whether it denies a part of the same under any circumstances.
  public boolean mayDeny(PolicyRequest request) {
    return has(request, one -> one.mayDeny(request));
  }

  private boolean has(PolicyRequest request, Predicate<Statement> wanted) {
    return request
        .facts()
        .comparisons()
        .judge(() -> parsed.get().statements.stream().anyMatch(wanted));
  }

  /// Whether it allows an action on any resource, perhaps under conditions.
  public boolean mayAllow(Action action) {
    return parsed.get().statements.stream().anyMatch(one -> one.mayAllow(action));
  }

  /// The buckets in which it may allow the request's action to its sender, and perhaps more.
  public List<BucketRange> bucketsAllowing(PolicyRequest request) {
    return parsed.get().statements.stream()
        .filter(one -> one.mayAllow(request.action()))
        .map(Statement::resources)
        .flatMap(
            resources ->
                resources.isNegated()
                    ? Stream.of(BucketRange.ALL)
                    : resources.patterns().stream()
                        .map(one -> BucketRange.of(one.pattern(request).orElse(one.widest()))))
        .filter(
            range -> range.start().length() <= LONGEST_BUCKET && range.start().indexOf('\0') < 0)
        .toList();
  }

  public boolean hasDenial() {
    return parsed.get().hasDenial;
  }

  /// Whether it would allow more at a release that takes account numbers for names.
  public boolean restrictsByNumber() {
    return AccountNumber.mayBeIn(text)
        && parsed.get().statements.stream().anyMatch(Statement::restrictsByNumber);
  }

  /// Whether a condition compares a tag of a bucket.
  public boolean comparesBucketTags() {
    return parsed.get().statements.stream().anyMatch(one -> one.compares(TagSource.BUCKET));
  }

  /// Whether decisions about an object depend on its tags.
  public boolean needsTags() {
    return parsed.get().needsTags;
  }

  /// The keys of conditions and variables whose values come from identity providers.
  public List<String> claims() {
    return parsed.get().statements.stream()
        .flatMap(Statement::keys)
        .filter(key -> key.type() == ConditionKey.Type.CLAIM)
        .map(ConditionKey::name)
        .distinct()
        .toList();
  }

  /// The buckets that a `Deny` names in full, without wildcards or variables.
  public List<String> deniedBuckets() {
    return parsed.get().statements.stream()
        .filter(one -> one.effect() == PolicyEffect.DENY && !one.resources().isNegated())
        .flatMap(one -> one.resources().patterns().stream())
        .map(pattern -> pattern.written().split("/", 2)[0])
        .filter(bucket -> bucket.matches("[^*?$\\p{Cc}]{1,255}"))
        .distinct()
        .toList();
  }

  /// Tells the author which parts have no effect, or less than they seem to.
  public List<String> warnings() {
    return warnings;
  }

  /// The same policy with further warnings.
  public IdentityPolicy warningOf(Collection<String> more) {
    return new IdentityPolicy(
        text,
        sent,
        () -> parsed.get().statements,
        Stream.concat(warnings.stream(), more.stream()).distinct().toList());
  }

  /// The same policy, which its author has written in another way, such as MinIO's.
  public IdentityPolicy sentAs(String original) {
    return new IdentityPolicy(
        text,
        Optional.of(original).filter(other -> !other.equals(text)),
        () -> parsed.get().statements,
        warnings);
  }

  /// The author's text, if it differs from [#text]. It is only shown.
  public Optional<String> sent() {
    return sent;
  }

  /// The author's text.
  public String asSent() {
    return sent.orElse(text);
  }

  /// The document as JSON in one line.
  public String text() {
    return text;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof IdentityPolicy policy && text.equals(policy.text);
  }

  @Override
  public int hashCode() {
    return text.hashCode();
  }

  @Override
  public String toString() {
    return text;
  }
}
