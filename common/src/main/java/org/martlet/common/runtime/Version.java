package org.martlet.common.runtime;

/// The version of Martlet.
public final class Version {
  private Version() {}

  /// That of the jar, or `development` if it has none.
  public static String text() {
    String version = Version.class.getPackage().getImplementationVersion();
    return version == null ? "development" : version;
  }
}
