package org.martlet.proxyserver.s3;

import java.util.regex.Pattern;

/// The names that new buckets can have.
public final class BucketName {
  /// For the client.
  public static final String RULE =
      "A bucket's name has 3 to 63 lower-case letters, digits, hyphens and dots. It begins and"
          + " ends with a letter or digit, as does each part between dots.";

  private static final Pattern NAME =
      Pattern.compile(
          "(?=.{3,63}$)[a-z0-9]([a-z0-9-]*[a-z0-9])?(\\.[a-z0-9]([a-z0-9-]*[a-z0-9])?)*");
  private static final Pattern ADDRESS = Pattern.compile("[0-9]+(\\.[0-9]+){3}");

  private BucketName() {}

  public static boolean isValid(String name) {
    return NAME.matcher(name).matches() && !ADDRESS.matcher(name).matches();
  }
}
