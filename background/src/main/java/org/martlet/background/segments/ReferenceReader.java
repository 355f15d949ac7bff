package org.martlet.background.segments;

import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.martlet.background.backend.Backends;
import org.martlet.background.backend.Place;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ManifestAppendix;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.SegmentNames;
import org.martlet.common.ring.RingDevice;

/// Reads the references of an object: the entries of a static large object, the prefix of a dynamic
/// one, or the target of a link.
///
/// It reads the object from a device whose copy is at least as new as the listing says. It needs no
/// key: prefixes and targets are never encrypted, and an encrypted manifest has a
/// [ManifestAppendix].
///
/// - Threads: any; blocks.
final class ReferenceReader {

  private final Backends backends;

  ReferenceReader(Backends backends) {
    this.backends = backends;
  }

  /// A reference of an object.
  ///
  /// @param container in the account of the scan
  /// @param name of an object, or the beginning of objects' names
  record Reference(String container, String name, boolean isPrefix) {}

  /// Reports all references of an object; none if it no longer exists.
  ///
  /// @param listed the object's row in its container
  /// @throws ReplicaFault if no copy that is as new as the row can be read
  void read(ObjectPath path, int policy, ListedObject listed, Consumer<Reference> to)
      throws ReplicaFault {
    Place place = backends.place(path, policy).of(listed.version());
    @Nullable ReplicaFault fault = null;
    @Nullable Copy older = null;
    Iterator<RingDevice> handoffs = place.handoffs().iterator();
    int replicas = place.primaries().size();
    for (int i = 0; i < 2 * replicas && (i < replicas || handoffs.hasNext()); i++) {
      RingDevice device = i < replicas ? place.primaries().get(i) : handoffs.next();
      try {
        Copy copy = new Copy(device, backends.head(device, place));
        if (copy.isAsNewAs(listed)) {
          tell(place, copy, to);
          return;
        }
        older = older == null || copy.head.stored().isAfter(older.head.stored()) ? copy : older;
      } catch (ReplicaFault e) {
        if (e.kind() == ReplicaFault.Kind.STOPPED) {
          throw e;
        }
        fault = e;
      }
    }
    if (fault != null) {
      throw fault;
    }
    // All devices have answered, but none has the listed state. So clients see the older one.
    if (older != null) {
      tell(place, older, to);
    }
  }

  /// Reports the references of every state that a primary has, whatever the row says.
  ///
  /// @throws ReplicaFault if a primary cannot be read
  void readEachState(ObjectPath path, int policy, ListedObject listed, Consumer<Reference> to)
      throws ReplicaFault {
    Place place = backends.place(path, policy).of(listed.version());
    Set<Timestamp> seen = new HashSet<>();
    for (RingDevice device : place.primaries()) {
      Copy copy = new Copy(device, backends.head(device, place));
      if (seen.add(copy.head.stored())) {
        tell(place, copy, to);
      }
    }
  }

  /// A device's copy of the object.
  private record Copy(RingDevice device, ObjectHead head) {
    boolean isAsNewAs(ListedObject listed) {
      return head.isMarker() || head.stored().ticks() >= listed.modified().ticks();
    }
  }

  private void tell(Place place, Copy copy, Consumer<Reference> to) throws ReplicaFault {
    if (!copy.head.isLive()) {
      return;
    }
    Headers attributes = copy.head.attributes();
    String account = place.path().account();
    reference(attributes.getOr(Attributes.DLO_MANIFEST, ""), true).ifPresent(to);
    boolean isHere =
        PercentCoding.decodeName(attributes.getOr(Attributes.SYMLINK_ACCOUNT, ""))
            .filter(other -> !other.isEmpty() && !other.equals(account))
            .isEmpty();
    if (isHere) {
      reference(attributes.getOr(Attributes.SYMLINK_TARGET, ""), false).ifPresent(to);
    }
    if (attributes.contains(Attributes.SLO_FLAG)) {
      readManifest(place, copy, to);
    }
  }

  /// @param encoded `container/name`, percent-encoded
  private static Optional<Reference> reference(String encoded, boolean isPrefix) {
    String text = PercentCoding.decodeName(encoded).orElse("");
    int slash = text.indexOf('/');
    return slash <= 0
        ? Optional.empty()
        : Optional.of(new Reference(text.substring(0, slash), text.substring(slash + 1), isPrefix));
  }

  private void readManifest(Place place, Copy copy, Consumer<Reference> to) throws ReplicaFault {
    Consumer<SegmentNames.Name> names =
        name -> to.accept(new Reference(name.container(), name.object(), false));
    try {
      if (copy.head.attributes().contains(Attributes.CRYPTO)) {
        readAppendix(place, copy, names);
        return;
      }
      Response answer = backends.get(copy.device, place);
      try (BlockingBody body = content(place, answer, 200)) {
        SegmentNames.read(body.stream(), answer.body().length(), names);
        // Reads the end, so that the connection can be reused.
        body.read().release();
      }
    } catch (IOException e) {
      throw new ReplicaFault(
          ReplicaFault.Kind.UNREACHABLE,
          Backends.name(copy.device) + ": the manifest " + place.path() + " cannot be read",
          e);
    }
  }

  /// If another manifest replaces this one between the two reads, its footer differs, or its list
  /// begins at the same distance from the end.
  private void readAppendix(Place place, Copy copy, Consumer<SegmentNames.Name> to)
      throws ReplicaFault, IOException {
    int length;
    try (BlockingBody footer = ending(place, copy, 0)) {
      length = listLength(footer.stream());
    }
    try (BlockingBody appendix = ending(place, copy, length)) {
      InputStream bytes = appendix.stream();
      SegmentNames.read(bytes, length, to);
      if (listLength(bytes) != length) {
        throw changed(place);
      }
    }
  }

  /// The footer, and so many bytes before it.
  private BlockingBody ending(Place place, Copy copy, long before) throws ReplicaFault {
    return content(
        place, backends.getLast(copy.device, place, before + ManifestAppendix.FOOTER_BYTES), 206);
  }

  private static int listLength(InputStream footer) throws IOException {
    return ManifestAppendix.listLength(footer.readNBytes(ManifestAppendix.FOOTER_BYTES + 1));
  }

  private static BlockingBody content(Place place, Response answer, int status)
      throws ReplicaFault {
    if (answer.status() != status || !answer.headers().contains(Attributes.SLO_FLAG)) {
      answer.body().close();
      throw changed(place);
    }
    return new BlockingBody(answer.body());
  }

  private static ReplicaFault changed(Place place) {
    return new ReplicaFault(
        ReplicaFault.Kind.UNAVAILABLE, place.path() + " changes while it is read");
  }
}
