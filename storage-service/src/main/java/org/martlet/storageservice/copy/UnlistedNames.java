package org.martlet.storageservice.copy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.UploadNames;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.ObjectRef;
import org.martlet.remote.Source;
import org.martlet.remote.SourceFault;
import org.martlet.remote.SourceVersion;
import org.martlet.remote.VersionMarker;
import org.martlet.storageservice.container.BucketImport;

/// Remembers the names that clients have read through, and that the source does not list. MinIO
/// hides all below `a/` while it has a version of `a`. The notes go with the bucket's [Pins].
///
/// - Shape: `docs/internals/disk-format.md`, "Imports".
/// - Cost: a listing at the source for each folder that is read, once a minute.
/// - Threads: any; blocks.
public final class UnlistedNames {
  private static final int PAGE = 1000;

  private final Pins pins;

  /// The folders that are listed, and the names that are noted.
  private final Cache<List<Object>, Boolean> known =
      CacheBuilder.newBuilder().maximumSize(10_000).expireAfterWrite(Duration.ofMinutes(1)).build();

  public UnlistedNames(Pins pins) {
    this.pins = pins;
  }

  public interface Visitor {
    void visit(String name) throws InterruptedException;
  }

  /// Call this before a client gets an object from the source.
  public void served(ObjectPath path, BucketImport of, Source source)
      throws SourceFault, InterruptedException {
    String name = String.valueOf(path.object());
    String folder = name.substring(0, name.lastIndexOf('/') + 1);
    if (!source.isMinio()
        || folder.isEmpty()
        || folder.equals(name)
        || known.getIfPresent(List.of(of, folder)) != null
        || known.getIfPresent(List.of(of, name)) != null) {
      return;
    }
    boolean isListed = isListed(source, of, name);
    if (!isListed) {
      pins.owners().add(of.floor().toString(), path);
      pins.objects().write(note(path, of), name.getBytes(UTF_8), Optional.empty());
    }
    known.put(List.of(of, isListed ? folder : name), true);
  }

  /// Whether [#each] visits this name.
  static boolean has(ClusterName name) throws InterruptedException {
    return name.cluster().pins().objects().read(note(name.path(), name.of())).isPresent();
  }

  private static String note(ObjectPath path, BucketImport of) {
    return prefix(UploadNames.bucketOf(path), of) + Pins.hash(path, "");
  }

  public void each(ObjectPath bucket, BucketImport of, Visitor visitor)
      throws InterruptedException {
    String prefix = prefix(bucket, of);
    for (List<String> page = pins.objects().list(prefix, "", PAGE);
        !page.isEmpty();
        page = pins.objects().list(prefix, page.getLast(), PAGE)) {
      for (String note : page) {
        Optional<byte[]> name = pins.objects().read(note);
        if (name.isPresent()) {
          visitor.visit(new String(name.get(), UTF_8));
        }
      }
    }
  }

  /// The current version of such a name; empty if the source lists it now, or has deleted it.
  public static Optional<ListedVersion> current(Source source, BucketImport of, String name)
      throws SourceFault {
    try {
      SourceVersion is = source.describe(ObjectRef.current(of.bucket(), name));
      return isListed(source, of, name)
          ? Optional.empty()
          : Optional.of(
              new ListedVersion(
                  name,
                  Optional.of(is.id()),
                  true,
                  false,
                  is.modified(),
                  is.etag(),
                  is.size(),
                  ""));
    } catch (SourceFault fault) {
      if (fault.kind() != SourceFault.Kind.NO_SUCH_KEY) {
        throw fault;
      }
      return Optional.empty();
    }
  }

  private static boolean isListed(Source source, BucketImport of, String name) throws SourceFault {
    return !source.versionsOf(of.bucket(), name, VersionMarker.START, 1).versions().isEmpty();
  }

  private static String prefix(ObjectPath bucket, BucketImport of) {
    return Pins.name(bucket, of, "unlisted") + "/";
  }
}
