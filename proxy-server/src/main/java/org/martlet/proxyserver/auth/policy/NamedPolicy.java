package org.martlet.proxyserver.auth.policy;

import com.google.common.collect.ImmutableBiMap;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import java.time.Instant;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.martlet.proxyserver.front.ApiCode;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.policy.IdentityPolicy;

/// An identity policy of an account, and those to whom it is attached.
///
/// @param users `account:user`
public record NamedPolicy(
    IdentityPolicy document,
    Set<String> users,
    Set<String> groups,
    Labels labels,
    Revision revision) {
  /// The policies that every account has.
  public static final ImmutableMap<String, IdentityPolicy> BUILT_IN =
      ImmutableMap.of(
          "readonly",
              allowing(
                  "GetBucketLocation",
                  "GetBucketVersioning",
                  "GetObject",
                  "GetObjectAttributes",
                  "GetObjectTagging",
                  "GetObjectVersion",
                  "GetObjectVersionAttributes",
                  "GetObjectVersionTagging",
                  "ListAllMyBuckets",
                  "ListBucket",
                  "ListBucketVersions"),
          "readwrite", allowing("*"),
          "writeonly",
              allowing(
                  "AbortMultipartUpload",
                  "GetBucketLocation",
                  "ListMultipartUploadParts",
                  "PutObject"));

  /// The names that the IAM API gives to built-in policies.
  public static final ImmutableBiMap<String, String> AT_AMAZON =
      ImmutableBiMap.of("readwrite", "AmazonS3FullAccess", "readonly", "AmazonS3ReadOnlyAccess");

  /// The most of one user or group: every request of a user is judged by all the user's policies.
  public static final int MAX_ATTACHED = 20;

  private static final Pattern NAME = Pattern.compile("\\w[\\w+=.@-]{0,127}");

  /// @param version counts the documents that the policy has had
  public record Revision(Instant created, Instant updated, int version) {
    /// That of built-in policies, and of those that an earlier release has stored.
    static final Revision UNKNOWN = new Revision(Instant.EPOCH, Instant.EPOCH, 1);
  }

  public NamedPolicy {
    users = ImmutableSortedSet.copyOf(users);
    groups = ImmutableSortedSet.copyOf(groups);
  }

  NamedPolicy(IdentityPolicy document) {
    this(document, Set.of(), Set.of(), Labels.NONE, Revision.UNKNOWN);
  }

  private static IdentityPolicy allowing(String... actions) {
    return IdentityPolicy.read(
        """
        {"Version": "2012-10-17", "Statement": [
          {"Effect": "Allow", "Action": ["s3:%s"], "Resource": ["arn:aws:s3:::*"]}]}
        """
            .formatted(String.join("\", \"s3:", actions)));
  }

  /// @throws ApiException if no policy can have this name
  public static String checkedName(String name) {
    if (!NAME.matcher(name).matches()) {
      throw ApiException.badRequest(
          "The name of a policy has 1 to 128 letters, digits and characters of _+=.@-, and begins with a letter, a digit or _.");
    }
    return name;
  }

  /// Whether an account can give a policy of its own this name.
  public static boolean isOwnName(String name) {
    return NAME.matcher(name).matches() && !BUILT_IN.containsKey(name);
  }

  /// Reads a policy that a client has sent.
  public static IdentityPolicy parse(String text) {
    try {
      return IdentityPolicy.read(text);
    } catch (IllegalArgumentException e) {
      throw new ApiException(ApiCode.MALFORMED_POLICY, String.valueOf(e.getMessage()));
    }
  }

  static NamedPolicy first(IdentityPolicy document, Instant now) {
    return new NamedPolicy(document, Set.of(), Set.of(), Labels.NONE, new Revision(now, now, 1));
  }

  NamedPolicy next(IdentityPolicy other, Instant now) {
    return new NamedPolicy(
        other, users, groups, labels, new Revision(revision.created, now, revision.version + 1));
  }

  NamedPolicy relabelled(UnaryOperator<Labels> change) {
    return new NamedPolicy(document, users, groups, change.apply(labels), revision);
  }

  public boolean isAttachedTo(Holder holder) {
    return (holder.isUser() ? users : groups).contains(holder.name());
  }

  boolean isAttached() {
    return !users.isEmpty() || !groups.isEmpty();
  }

  NamedPolicy attach(Set<String> moreUsers, Set<String> moreGroups) {
    return new NamedPolicy(
        document, Sets.union(users, moreUsers), Sets.union(groups, moreGroups), labels, revision);
  }

  NamedPolicy detach(Set<String> formerUsers, Set<String> formerGroups) {
    return new NamedPolicy(
        document,
        Sets.difference(users, formerUsers),
        Sets.difference(groups, formerGroups),
        labels,
        revision);
  }
}
