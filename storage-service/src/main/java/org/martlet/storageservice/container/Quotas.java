package org.martlet.storageservice.container;

import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.FieldName;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.StoragePolicy;

/// Reads the quotas of containers and accounts from their fields.
///
/// Owners set the quotas of containers, which are ordinary metadata. Administrators set those of
/// accounts, which are system metadata, except for the older `X-Account-Meta-Quota-Bytes`.
public final class Quotas {
  /// The older field. It counts only if the newer one is not set.
  public static final String OLD_ACCOUNT_BYTES = "X-Account-Meta-Quota-Bytes";

  /// The room where no quota applies.
  public static final long UNLIMITED = Long.MAX_VALUE;

  private Quotas() {}

  /// The quantity that a quota limits.
  public enum Kind {
    BYTES("Bytes"),
    COUNT("Count");

    private final String word;

    Kind(String word) {
      this.word = word;
    }

    /// The word for it in field names, as in `Quota-Bytes`.
    public String word() {
      return word;
    }

    /// The field in a container's metadata.
    public String containerField() {
      return "X-Container-Meta-Quota-" + word;
    }
  }

  /// The field of an account's quota, for all policies together or for one.
  ///
  /// @param policy null for all policies together
  public static String accountField(Kind kind, @Nullable StoragePolicy policy) {
    String all = ListingAttributes.ACCOUNT_QUOTA + kind.word();
    return policy == null ? all : all + "-Policy-" + policy.index();
  }

  /// Whether an account has a quota for this policy.
  public static boolean limits(AccountInfo account, StoragePolicy policy) {
    return Stream.of(Kind.values())
        .anyMatch(kind -> account.header(accountField(kind, policy)) != null);
  }

  /// Whether a container has a quota.
  public static boolean limits(ContainerInfo container) {
    return container.header(Kind.BYTES.containerField()) != null
        || container.header(Kind.COUNT.containerField()) != null;
  }

  /// Whether an account has any quota.
  public static boolean limits(AccountInfo account) {
    String prefix = FieldName.lower(ListingAttributes.ACCOUNT_QUOTA);
    return account.header(OLD_ACCOUNT_BYTES) != null
        || !account.headers().subMap(prefix, prefix + '~').isEmpty();
  }

  /// Whether a value is a valid quota: only digits.
  public static boolean isValid(String value) {
    return !value.isEmpty() && value.chars().allMatch(c -> c >= '0' && c <= '9');
  }

  /// How many bytes one more object may have in its container: negative if it takes no object,
  /// [#UNLIMITED] without a quota of bytes.
  ///
  /// @param more the bytes besides those of its objects; only called if bytes are limited
  public static long room(ContainerInfo container, LongSupplier more) {
    return room(
        left(container.header(Kind.COUNT.containerField()), container::objects),
        left(
            container.header(Kind.BYTES.containerField()),
            () -> container.bytes() + more.getAsLong()));
  }

  /// The same for its account.
  public static long room(AccountInfo account, LongSupplier more) {
    String bytes = account.header(accountField(Kind.BYTES, null));
    return room(
        left(account.header(accountField(Kind.COUNT, null)), account::objects),
        left(
            bytes == null ? account.header(OLD_ACCOUNT_BYTES) : bytes,
            () -> account.bytes() + more.getAsLong()));
  }

  /// The same for what its account has in one policy.
  public static long room(
      AccountInfo account, StoragePolicy policy, long moreObjects, LongSupplier more) {
    String used = AccountInfo.USED_BY_POLICY + policy.name();
    long bytes = account.number(used + "-Bytes-Used");
    long objects = account.number(used + "-Object-Count") + moreObjects;
    return room(
        left(account.header(accountField(Kind.COUNT, policy)), () -> objects),
        left(account.header(accountField(Kind.BYTES, policy)), () -> bytes + more.getAsLong()));
  }

  private static long room(long objectsLeft, long bytesLeft) {
    return objectsLeft > 0 ? bytesLeft : -1;
  }

  /// The limit in a field. Ignores one with more digits than the size of any disk.
  public static Optional<Long> limit(@Nullable String quota) {
    return quota == null || !isValid(quota) || quota.length() > 18
        ? Optional.empty()
        : Optional.of(Long.valueOf(quota));
  }

  private static long left(@Nullable String quota, LongSupplier used) {
    return limit(quota).map(most -> most - used.getAsLong()).orElse(UNLIMITED);
  }
}
