package org.martlet.clusterclient.parts;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.VersionId;

/// All that may refer to the parts of one upload. Each change can be repeated. None leads out of
/// [Final#ABANDONED], and only [#overruled] out of [Final#CLOSED].
public sealed interface Ledger {
  /// A ledger that names nobody.
  enum Final implements Ledger {
    /// No device knows it. That proves nothing.
    UNKNOWN,
    /// Nothing refers to the parts, and nothing ever will.
    CLOSED,
    /// It has lost track. Only a scan can tell which parts are needed.
    ABANDONED
  }

  /// The name of an object.
  ///
  /// @param policy the storage policy's index
  record Name(ObjectPath path, int policy) {}

  /// A manifest with one clock, which was sent or may yet be.
  ///
  /// @param entered when its writer has begun; no other writer has this clock
  record Holder(Timestamp entered, Name name, Written written) {}

  /// @param at the clock of a manifest
  /// @param isVersion whether it is the version of that name, and not the version `null`
  record Written(Timestamp at, boolean isVersion) {
    public VersionId version() {
      return isVersion ? new VersionId(at) : VersionId.NULL;
    }
  }

  /// @param upload the record of the upload; empty once that is known to be deleted. From then on,
  ///     the list of parts is fixed
  /// @param list the [PartList] of all manifests so far
  record Open(Optional<Name> upload, PartList list, List<Holder> holders) implements Ledger {
    public Open {
      holders = List.copyOf(holders);
    }
  }

  /// The ledger of an upload that begins.
  static Ledger of(Name upload) {
    return new Open(Optional.of(upload), PartList.NONE, List.of());
  }

  /// Adds a holder, unless its parts may be gone. See [#admits].
  default Ledger entering(Holder holder, PartList parts) {
    if (!(this instanceof Open open)) {
      return this == Final.CLOSED ? this : Final.ABANDONED;
    }
    PartList all = open.list.and(parts);
    if (admits(holder) || (open.upload.isEmpty() && !all.equals(open.list))) {
      return this;
    }
    List<Holder> more = Stream.concat(open.holders.stream(), Stream.of(holder)).toList();
    return new Open(open.upload, all, more);
  }

  /// Whether the holder's manifest may be written.
  default boolean admits(Holder holder) {
    return this == Final.ABANDONED || (this instanceof Open open && open.holders.contains(holder));
  }

  /// Forgets what is gone for good, and closes the ledger if nothing is left.
  ///
  /// @param hasEnded whether the record of the upload is deleted
  default Ledger without(Collection<Holder> gone, boolean hasEnded) {
    if (!(this instanceof Open open)) {
      return this;
    }
    Open rest =
        new Open(
            open.upload.filter(any -> !hasEnded),
            open.list,
            open.holders.stream().filter(holder -> !gone.contains(holder)).toList());
    return rest.upload.isEmpty() && rest.holders.isEmpty() ? Final.CLOSED : rest;
  }

  /// Leaves the parts to the scan.
  default Ledger abandoning() {
    return this == Final.CLOSED ? this : Final.ABANDONED;
  }

  /// The same if it is closed, too. Only a manifest that never entered justifies that.
  default Ledger overruled() {
    return this == Final.UNKNOWN ? this : Final.ABANDONED;
  }
}
