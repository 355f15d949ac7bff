package org.martlet.jobs.imports;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.google.common.base.Ascii;
import java.util.Locale;
import org.martlet.remote.ListedVersion;

/// Something of the source that is not here as it is there.
///
/// @param bucket `ACCOUNT/BUCKET` here
/// @param name empty if it concerns the whole bucket
/// @param version the source's id; empty if it concerns the whole name
public record Finding(Kind kind, String bucket, String name, String version, String detail) {
  private static final int MAX_CHARS = 2048;

  /// The gravest first.
  public enum Kind {
    /// It could not be listed, copied or compared.
    @JsonProperty("failed")
    FAILED,
    @JsonProperty("missing")
    MISSING,
    @JsonProperty("different")
    DIFFERENT,
    /// A client's change here hides a later write at the source. It counts as no problem.
    @JsonProperty("conflict")
    CONFLICT,
    /// Swift lists it, but does not serve it. It may have expired, so it counts as no problem.
    @JsonProperty("unserved")
    UNSERVED,
    /// The source no longer lists what was copied. It stays, and counts as no problem.
    @JsonProperty("leftover")
    LEFTOVER,
    /// It has arrived without something that cannot be kept here.
    @JsonProperty("altered")
    ALTERED,
    /// A client has replaced, changed or removed it here.
    @JsonProperty("changed_here")
    CHANGED_HERE,
    /// A leftover that the pass has removed.
    @JsonProperty("removed")
    REMOVED;

    boolean isProblem() {
      return this == FAILED || this == MISSING || this == DIFFERENT;
    }
  }

  public Finding {
    name = bounded(name);
    version = bounded(version);
    detail = bounded(detail);
  }

  /// A source chooses these texts.
  static String bounded(String text) {
    return Ascii.truncate(text, MAX_CHARS, "...");
  }

  public String inWords() {
    return kind.name().toLowerCase(Locale.ROOT).replace('_', ' ')
        + ": "
        + bucket
        + (name.isEmpty() ? "" : "/" + name)
        + (version.isEmpty() || version.equals(ListedVersion.NULL) ? "" : ", version " + version)
        + (detail.isEmpty() ? "" : ": " + detail);
  }
}
