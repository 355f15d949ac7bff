package org.martlet.common.fsck;

import java.util.Optional;
import java.util.function.UnaryOperator;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.QueryString;
import org.martlet.common.model.ObjectPath;

/// What to check.
///
/// @param account and `bucket` are empty for the whole cluster
/// @param bytes whether to read every replica and fragment
public record FsckOrder(String account, String bucket, boolean bytes, boolean repair) {
  public static final FsckOrder MONTHLY = new FsckOrder("", "", false, false);

  public FsckOrder {
    if (account.isEmpty() != bucket.isEmpty()) {
      throw new IllegalArgumentException("name both an account and a bucket, or neither");
    }
  }

  public static FsckOrder parse(QueryString query) {
    return new FsckOrder(
        query.getOr("account", ""),
        query.getOr("bucket", ""),
        "true".equals(query.get("bytes")),
        "true".equals(query.get("repair")));
  }

  public String query() {
    return "account=%s&bucket=%s&bytes=%s&repair=%s"
        .formatted(PercentCoding.encode(account), PercentCoding.encode(bucket), bytes, repair);
  }

  /// The bucket; empty for all.
  public Optional<ObjectPath> scope() {
    return bucket.isEmpty() ? Optional.empty() : Optional.of(ObjectPath.container(account, bucket));
  }

  /// @param names turns one form of an account's name into the other
  public FsckOrder renamed(UnaryOperator<String> names) {
    return account.isEmpty() ? this : new FsckOrder(names.apply(account), bucket, bytes, repair);
  }
}
