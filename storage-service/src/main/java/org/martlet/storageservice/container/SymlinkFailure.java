package org.martlet.storageservice.container;

import org.jspecify.annotations.Nullable;
import org.martlet.common.model.ObjectPath;

/// A symlink whose target cannot be read.
public final class SymlinkFailure extends Failure {
  /// The most links from the requested name to the object.
  public static final int MAX_STEPS = 2;

  private static final long serialVersionUID = 1;

  private final Reason reason;
  private final String found;
  private final String wanted;

  /// The problem with the link.
  public enum Reason {
    /// It leads through too many links, perhaps in a circle.
    TOO_LONG,
    /// The link names its target's content, but there is no target.
    NO_TARGET,
    /// The target's content is not the one that the link names.
    OTHER_CONTENT,
    /// The target is another link, which names other content.
    OTHER_LINK
  }

  private SymlinkFailure(Reason reason, @Nullable ObjectPath where, String found, String wanted) {
    super(Kind.CONFLICT, "A symlink cannot be followed: " + reason, where);
    this.reason = reason;
    this.found = found;
    this.wanted = wanted;
  }

  public static SymlinkFailure tooLong() {
    return new SymlinkFailure(Reason.TOO_LONG, null, "", "");
  }

  public static SymlinkFailure of(Reason reason, ObjectPath where) {
    return new SymlinkFailure(reason, where, "", "");
  }

  /// @param found the target's ETag
  /// @param wanted the ETag that the link names
  public static SymlinkFailure otherContent(ObjectPath where, String found, String wanted) {
    return new SymlinkFailure(Reason.OTHER_CONTENT, where, found, wanted);
  }

  public Reason reason() {
    return reason;
  }

  /// The target's ETag, for [Reason#OTHER_CONTENT].
  public String found() {
    return found;
  }

  /// The ETag that the link names.
  public String wanted() {
    return wanted;
  }
}
