package org.martlet.storageservice.policy.minio;

import static org.martlet.storageservice.policy.Action.DELETE_OBJECT_VERSION;
import static org.martlet.storageservice.policy.Action.GET_OBJECT_VERSION_ATTRIBUTES;
import static org.martlet.storageservice.policy.Action.LIST_BUCKET_VERSIONS;
import static org.martlet.storageservice.policy.Action.PUT_BUCKET_CORS;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.policy.Glob;

/// The element `Action` or `NotAction` of a statement, and the actions of Martlet that it gives or
/// withholds at MinIO.
///
/// - Source: the responses of MinIO RELEASE.2025-01-20 to each operation, under an `Allow` and a
///   `Deny` of each action.
final class MinioActions {
  static final List<Action> ALL = meantBy("*");

  /// MinIO has no such actions. Where it has the operations, they take the right to the bucket's
  /// policy.
  private static final Set<Action> LIKE_POLICY =
      Set.copyOf(
          meantBy(
              "*Acl",
              "*Website",
              "*Accelerate*",
              "*Logging",
              "*Payment",
              "*Ownership*",
              "*PublicAccess*",
              "*Inventory*"));

  private final List<String> patterns;
  private final boolean isNegated;
  private final List<Glob> globs;
  private final Set<Action> meant;

  /// The texts of `Action`, or of `NotAction`.
  record Element(List<String> texts, boolean isNegated) {}

  MinioActions(List<String> patterns, boolean isNegated) {
    this.patterns = patterns;
    this.isNegated = isNegated;
    this.globs = patterns.stream().map(Glob::new).toList();
    this.meant = Set.copyOf(meantBy(patterns.toArray(String[]::new)));
  }

  /// Those that an `Allow` gives.
  Set<Action> given() {
    Set<Action> given = EnumSet.noneOf(Action.class);
    for (Action action : ALL) {
      boolean isGiven;
      if (isLikePolicy(action)) {
        isGiven = spells(action) || (matches(action) && asks(action));
      } else if (action == GET_OBJECT_VERSION_ATTRIBUTES) {
        isGiven = asks(action) && has("s3:GetObjectVersion");
      } else if (action == PUT_BUCKET_CORS) {
        isGiven = asks(action) && has("s3:DeleteBucketCors");
      } else {
        isGiven = asks(action) || (action == LIST_BUCKET_VERSIONS && has("s3:ListBucket"));
      }
      if (isGiven) {
        given.add(action);
      }
    }
    return given;
  }

  /// Those that a `Deny` withholds: what it does at MinIO, and what it says.
  Set<Action> withheld() {
    Set<Action> withheld = EnumSet.noneOf(Action.class);
    for (Action action : ALL) {
      if (asks(action)
          || (matches(action) && !isNegated)
          || (action == DELETE_OBJECT_VERSION && has(action.text()))
          || (action == GET_OBJECT_VERSION_ATTRIBUTES && has("s3:GetObjectVersion"))
          || (action == PUT_BUCKET_CORS && has("s3:DeleteBucketCors"))
          || (action == LIST_BUCKET_VERSIONS && has("s3:ListBucket"))) {
        withheld.add(action);
      }
    }
    return withheld;
  }

  /// Whether MinIO judges the action on an object by a right to its bucket, and the statement
  /// speaks of that right.
  boolean goesByBucket(Action action) {
    return action.on() == Action.On.OBJECT && isLikePolicy(action) && asks(action);
  }

  /// Whether it has the action for which MinIO asks in this one's place.
  boolean asks(Action action) {
    if (isLikePolicy(action)) {
      return has(action.reads() ? "s3:GetBucketPolicy" : "s3:PutBucketPolicy");
    }
    return has(
        switch (action) {
          case GET_OBJECT_VERSION_ATTRIBUTES, LIST_BUCKET_VERSIONS -> action.text();
          default ->
              action.text().replace("ObjectVersion", "Object").replace("BucketCORS", "BucketCors");
        });
  }

  /// At MinIO, case counts, and `s3:GetObjectVersion` without a wildcard also means `s3:GetObject`.
  private boolean has(String name) {
    Predicate<String> isWritten = text -> patterns.stream().anyMatch(text::equalsIgnoreCase);
    return isNegated
        != (globs.stream().anyMatch(glob -> glob.matches(name))
            || isWritten.test(name)
            || (name.equals("s3:GetObject") && isWritten.test("s3:GetObjectVersion")));
  }

  /// Whether it means the action by Amazon's rules.
  boolean matches(Action action) {
    return isNegated != meant.contains(action);
  }

  /// Whether it has the action's full name.
  boolean spells(Action action) {
    return !isNegated && patterns.stream().anyMatch(action.text()::equalsIgnoreCase);
  }

  /// The patterns that mean nothing here.
  List<String> foreign() {
    return isNegated
        ? List.of()
        : patterns.stream()
            .filter(one -> meantBy(one).isEmpty() && !one.equals("s3:DeleteBucketCors"))
            .toList();
  }

  /// A short element that means the wanted actions by Amazon's rules, with these patterns as far as
  /// they fit.
  ///
  /// @param idle actions that it may mean or not
  Element rewritten(Set<Action> wanted, Set<Action> idle) {
    List<String> named = new ArrayList<>();
    Set<Action> covered = new HashSet<>();
    for (String pattern : isNegated ? List.<String>of() : patterns) {
      List<Action> some = meantBy(pattern);
      if (some.stream().anyMatch(wanted::contains)
          && some.stream().allMatch(one -> wanted.contains(one) || idle.contains(one))) {
        named.add(pattern);
        covered.addAll(some);
      }
    }
    wanted.stream().filter(one -> !covered.contains(one)).map(Action::text).forEach(named::add);
    List<String> others =
        ALL.stream()
            .filter(one -> !wanted.contains(one) && !idle.contains(one))
            .map(Action::text)
            .toList();
    if (others.isEmpty() && named.size() > patterns.size()) {
      return new Element(List.of("s3:*"), false);
    }
    return !others.isEmpty() && others.size() < named.size() && named.size() > patterns.size() + 8
        ? new Element(others, true)
        : new Element(named, false);
  }

  /// MinIO's rights to replicate mean nothing here.
  private static List<Action> meantBy(String... patterns) {
    return Stream.of(patterns)
        .flatMap(pattern -> Action.meantBy(pattern).stream())
        .filter(action -> !action.replicates())
        .toList();
  }

  private static boolean isLikePolicy(Action action) {
    return LIKE_POLICY.contains(action);
  }
}
