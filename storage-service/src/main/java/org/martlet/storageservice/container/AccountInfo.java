package org.martlet.storageservice.container;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.StoragePolicy;

/// The facts about an account that a proxy caches under a lease.
///
/// @param state whether it exists
/// @param containers the number of containers, as last counted
/// @param objects the number of objects in all of them
/// @param bytes the sum of their sizes
/// @param headers its `X-Account-Meta-*`, `X-Account-Sysmeta-*` and `X-Account-Storage-Policy-*`
///     fields, names in lower case
public record AccountInfo(
    State state, long containers, long objects, long bytes, SortedMap<String, String> headers) {
  /// The prefix of the fields with the usage of each policy; the policy's name follows.
  public static final String USED_BY_POLICY = "X-Account-Storage-Policy-";

  /// The greatest value that [#number] reads.
  private static final long MAX_NUMBER = 999_999_999_999_999_999L;

  /// Whether an account exists.
  public enum State {
    PRESENT,
    /// It was never created, or has been removed completely.
    MISSING,
    /// It was deleted, and its content is still being removed.
    DELETED
  }

  public static AccountInfo absent(State state) {
    return new AccountInfo(state, 0, 0, 0, new TreeMap<>());
  }

  /// Reads the answer of an account server to HEAD.
  public static AccountInfo of(Headers answer) {
    return new AccountInfo(
        State.PRESENT,
        ContainerInfo.number(answer, "X-Account-Container-Count"),
        ContainerInfo.number(answer, "X-Account-Object-Count"),
        ContainerInfo.number(answer, "X-Account-Bytes-Used"),
        ContainerInfo.select(
            answer,
            "x-account-meta-",
            FieldName.lower(ListingAttributes.ACCOUNT),
            FieldName.lower(USED_BY_POLICY)));
  }

  public boolean exists() {
    return state == State.PRESENT;
  }

  /// The same with more usage, which also counts for each of these policies.
  public AccountInfo plus(List<StoragePolicy> policies, long moreObjects, long moreBytes) {
    SortedMap<String, String> changed = new TreeMap<>(headers);
    for (StoragePolicy policy : policies) {
      String count = FieldName.lower(USED_BY_POLICY + policy.name() + "-Object-Count");
      String used = FieldName.lower(USED_BY_POLICY + policy.name() + "-Bytes-Used");
      changed.put(count, Long.toString(number(count) + moreObjects));
      changed.put(used, Long.toString(Math.min(number(used) + moreBytes, MAX_NUMBER)));
    }
    return new AccountInfo(state, containers, objects + moreObjects, bytes + moreBytes, changed);
  }

  /// The value of a field in [#headers] by its full name, e.g. `X-Account-Meta-Quota-Bytes`.
  public @Nullable String header(String name) {
    return ((Map<String, String>) headers).get(FieldName.lower(name));
  }

  /// The same as a number; 0 if there is none.
  long number(String name) {
    return ContainerInfo.number(header(name));
  }
}
