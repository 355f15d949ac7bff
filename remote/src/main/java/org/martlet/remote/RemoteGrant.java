package org.martlet.remote;

/// Lets an account of this cluster replicate to buckets of a remote.
///
/// @param bucket a name there, or the beginning of names and `*`
public record RemoteGrant(String account, String bucket) {
  public boolean isValid() {
    return account.matches("[^./\\p{C}][^/\\p{C}]{0,255}")
        && bucket.matches("[\\w.-]{1,255}\\*?|\\*");
  }

  public boolean covers(String from, String to) {
    return account.equals(from)
        && (bucket.endsWith("*")
            ? to.startsWith(bucket.substring(0, bucket.length() - 1))
            : to.equals(bucket));
  }
}
