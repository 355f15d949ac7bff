package org.martlet.common.mirror;

import com.google.common.base.Ascii;
import java.util.Optional;
import org.martlet.common.protocol.VersionId;

/// A version that a mirror's destination does not have as it is here.
///
/// @param version empty for the choice of the current version
public record MirrorFinding(String name, String version, String reason) {
  /// No list has more.
  public static final int MAX_LISTED = 100;

  /// The bytes of a stored document with two such lists.
  public static final int MAX_DOCUMENT = 2 << 20;

  private static final int MAX_REASON = 400;

  public MirrorFinding {
    reason = bounded(reason);
  }

  public static MirrorFinding of(String name, Optional<VersionId> version, String reason) {
    return new MirrorFinding(name, version.map(VersionId::toString).orElse(""), reason);
  }

  /// A destination chooses these texts.
  public static String bounded(String reason) {
    return Ascii.truncate(reason, MAX_REASON, "...");
  }

  public Optional<VersionId> versionId() {
    return Optional.of(version).filter(id -> !id.isEmpty()).map(VersionId::parse);
  }

  public String inWords() {
    return name + (version.isEmpty() ? "" : ", version " + version) + ": " + reason;
  }

  public boolean isAboutSame(MirrorFinding other) {
    return name.equals(other.name) && version.equals(other.version);
  }
}
