package org.martlet.storageservice.policy;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// A bucket's policy in Amazon's language, of which [PolicyReader] supports a part.
///
/// - Threads: any; immutable.
public final class BucketPolicy {
  private final String text;
  private final List<Statement> statements;
  private final boolean needsTags;
  private final List<String> warnings;

  BucketPolicy(String text, List<Statement> statements) {
    this(text, statements, List.of());
  }

  BucketPolicy(String text, List<Statement> statements, List<String> warnings) {
    this.warnings = List.copyOf(warnings);
    this.text = text;
    this.statements = List.copyOf(statements);
    this.needsTags = statements.stream().anyMatch(Statement::needsTags);
  }

  List<Statement> statements() {
    return statements;
  }

  /// Whether a condition compares a tag of a bucket.
  public boolean comparesBucketTags() {
    return statements.stream().anyMatch(one -> one.compares(TagSource.BUCKET));
  }

  /// Whether decisions about an object depend on its tags.
  boolean needsTags() {
    return needsTags;
  }

  /// Decides about a request. Denials take precedence. Empty if no statement applies.
  public Optional<Ruling> judge(PolicyRequest policyRequest) {
    return Ruling.of(statements, policyRequest);
  }

  /// Whether it allows something to users whom it does not name.
  public boolean isPublic() {
    return statements.stream().anyMatch(Statement::isPublic);
  }

  public boolean hasDenial() {
    return statements.stream().anyMatch(statement -> statement.effect() == PolicyEffect.DENY);
  }

  /// Whether it allows anything to any user.
  public boolean isOpening() {
    return allowed().findAny().isPresent();
  }

  /// Whether it allows anything to senders without a key, perhaps under conditions.
  public boolean allowsStrangers() {
    return allowed().anyMatch(Principals::isEverybody);
  }

  /// Whether it allows anything to a user by name, perhaps under conditions.
  public boolean allowsByName(Optional<Principal> sender) {
    return allowed().anyMatch(who -> who.include(sender) && !who.isEverybody());
  }

  /// Whether it allows an action to a sender on any resource, perhaps under conditions.
  public boolean mayAllow(Optional<Principal> sender, Action action) {
    return statements.stream().anyMatch(one -> one.mayAllow(action) && one.who().include(sender));
  }

  /// Whether it may allow a user more than another one, for the sake of the name. Of the
  /// conditions, only `aws:userid` counts, as at Amazon.
  public boolean favours(Principal user, Principal other) {
    boolean hasId =
        text.toLowerCase(Locale.ROOT).contains("aws:userid")
            && UserFacts.of(user, "aws:userid").stream()
                .anyMatch(id -> text.contains('"' + id + '"'));
    return hasId
        || statements.stream()
            .anyMatch(
                one -> {
                  boolean allows = one.effect() == PolicyEffect.ALLOW;
                  return one.who().include(Optional.of(user)) == allows
                      && one.who().include(Optional.of(other)) != allows;
                });
  }

  private Stream<Principals> allowed() {
    return statements.stream()
        .filter(statement -> statement.effect() == PolicyEffect.ALLOW)
        .map(Statement::who);
  }

  /// Tells the author of a new policy which parts have no effect, or less than they seem to.
  public List<String> warnings() {
    return warnings;
  }

  /// The users, groups and accounts that are denied something by name.
  public List<String> deniedNames() {
    return statements.stream()
        .filter(statement -> statement.who().areBound())
        .flatMap(statement -> statement.who().names().stream().sorted())
        .filter(
            name -> !name.equals(Principals.EVERYBODY) && !name.equals(Principals.AUTHENTICATED))
        .distinct()
        .toList();
  }

  /// The policy as the client sent it.
  public String text() {
    return text;
  }
}
