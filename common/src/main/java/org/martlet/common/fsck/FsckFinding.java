package org.martlet.common.fsck;

import com.fasterxml.jackson.annotation.JsonValue;
import com.google.common.base.Strings;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.VersionId;

/// One thing that a check has found. Texts that do not apply are empty.
///
/// @param name the object's key; or the id of an upload, or the hash of a name that is not known
public record FsckFinding(Kind kind, String account, String bucket, String name, String version) {
  /// Their words are in the JSON of `martlet fsck`, so they stay. The damage comes first.
  public enum Kind {
    LOST("is damaged, and has no sound replica"),
    MISSING("is listed, but no disk has it"),
    PART_LOST("has lost a part"),
    FRAGMENTS_LOST("has too few fragments to be read"),
    SEGMENT_LOST("has lost a segment"),
    REAPPEARED("was deleted or changed, but the earlier state is stored"),
    UNLISTED("is stored, but not listed"),
    STALE_ROW("is deleted, but still listed"),
    BUCKET_CLOSED("has lost its settings, and is closed"),
    UNCHECKED("could not be checked"),
    REPAIRED("has got its row in the listing"),
    DEGRADED("lacks a fragment or has a damaged replica, but can be read"),
    SEGMENT_MISSING("refers to a segment that does not exist"),
    STATE_LOST("was working state of the cluster, which goes on without it"),
    BUCKET_DELETED("is left over in a deleted bucket"),
    UNREFERENCED_PARTS("is an upload whose parts wait for their removal"),
    UNTRACKED_PARTS("is an upload without a ledger; martlet segments --parts judges it"),
    UNREFERENCED_FRAGMENT("is a fragment that waits for its removal");

    private final String meaning;

    Kind(String meaning) {
      this.meaning = meaning;
    }

    public boolean isDamage() {
      return compareTo(UNCHECKED) < 0;
    }

    @JsonValue
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public static FsckFinding of(Kind kind, ObjectPath path, VersionId version) {
    return new FsckFinding(
        kind,
        path.account(),
        Strings.nullToEmpty(path.container()),
        Strings.nullToEmpty(path.object()),
        version.isNull() ? "" : version.toString());
  }

  /// Without the version.
  public String path() {
    return Stream.of(account, bucket, name)
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining("/", "/", ""));
  }

  /// Clients choose these names: escape it for a terminal.
  public String inWords() {
    return path() + (version.isEmpty() ? " " : " (version " + version + ") ") + kind.meaning;
  }
}
