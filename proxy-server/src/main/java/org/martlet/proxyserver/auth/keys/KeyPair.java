package org.martlet.proxyserver.auth.keys;

import java.util.regex.Pattern;
import org.martlet.proxyserver.front.ApiException;

/// An access key id with its secret, in a form that the cluster can import.
///
/// Ids have no colon, so that they cannot stand for `account:user`, and no dot at their beginning,
/// as the keys that operators borrow have.
public record KeyPair(String id, String secret) {
  private static final Pattern ID = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9._@+-]{2,127}");
  private static final int MIN_SECRET = 8;
  private static final int MAX_SECRET = 256;

  /// @throws IllegalArgumentException with a text for the operator, which quotes neither part:
  ///     they may have been swapped
  public KeyPair {
    if (!isId(id)) {
      throw new IllegalArgumentException(
          "an access key id must have 3 to 128 letters, digits and characters of ._@+-, and begin"
              + " with a letter, a digit or _");
    }
    if (secret.length() < MIN_SECRET
        || secret.length() > MAX_SECRET
        || !secret.equals(secret.strip())
        || secret.chars().anyMatch(Character::isISOControl)) {
      throw new IllegalArgumentException(
          "a secret key must have %d to %d characters, in one line, and no space at either end"
              .formatted(MIN_SECRET, MAX_SECRET));
    }
  }

  /// @throws ApiException if what a client has sent is no such pair
  public static KeyPair sent(String id, String secret) {
    try {
      return new KeyPair(id, secret);
    } catch (IllegalArgumentException e) {
      throw ApiException.badRequest(String.valueOf(e.getMessage()));
    }
  }

  /// Whether a stored key can have this id.
  public static boolean isId(String text) {
    return ID.matcher(text).matches();
  }

  /// Leaves out the secret.
  @Override
  public String toString() {
    return id;
  }
}
