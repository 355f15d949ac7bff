package org.martlet.proxyserver.auth.policy;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import java.util.Set;
import java.util.regex.Pattern;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.policy.IdentityPolicy;

/// An identity policy of an account, and those to whom it is attached.
///
/// @param users `account:user`
public record NamedPolicy(IdentityPolicy document, Set<String> users, Set<String> groups) {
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

  /// The most of one user or group: every request of a user is judged by all the user's policies.
  public static final int MAX_ATTACHED = 20;

  private static final Pattern NAME = Pattern.compile("\\w[\\w+=.@-]{0,127}");

  public NamedPolicy {
    users = ImmutableSortedSet.copyOf(users);
    groups = ImmutableSortedSet.copyOf(groups);
  }

  NamedPolicy(IdentityPolicy document) {
    this(document, Set.of(), Set.of());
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

  boolean isAttached() {
    return !users.isEmpty() || !groups.isEmpty();
  }

  NamedPolicy attach(Set<String> moreUsers, Set<String> moreGroups) {
    return new NamedPolicy(document, Sets.union(users, moreUsers), Sets.union(groups, moreGroups));
  }

  NamedPolicy detach(Set<String> formerUsers, Set<String> formerGroups) {
    return new NamedPolicy(
        document, Sets.difference(users, formerUsers), Sets.difference(groups, formerGroups));
  }
}
