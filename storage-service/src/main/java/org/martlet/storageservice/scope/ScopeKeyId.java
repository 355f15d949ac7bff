package org.martlet.storageservice.scope;

import com.google.common.base.CharMatcher;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// The name of a scope key, which is enough to find it. It is not secret.
///
/// @param text [#LENGTH] digits and lower-case letters
public record ScopeKeyId(String text) {
  public static final int LENGTH = 12;

  private static final CharMatcher DIGITS =
      CharMatcher.inRange('0', '9').or(CharMatcher.inRange('a', 'z'));

  public ScopeKeyId {
    if (!isValid(text)) {
      throw new IllegalArgumentException(
          "the id of a scope key has " + LENGTH + " digits and lower-case letters");
    }
  }

  public static Optional<ScopeKeyId> parse(String text) {
    return isValid(text) ? Optional.of(new ScopeKeyId(text)) : Optional.empty();
  }

  public static ScopeKeyId random(RandomGenerator random) {
    StringBuilder text = new StringBuilder();
    random.ints(LENGTH, 0, 36).forEach(digit -> text.append(Character.forDigit(digit, 36)));
    return new ScopeKeyId(text.toString());
  }

  private static boolean isValid(String text) {
    return text.length() == LENGTH && DIGITS.matchesAllOf(text);
  }

  @Override
  public String toString() {
    return text;
  }
}
