package org.martlet.storageservice.large;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ManifestAppendix;
import org.martlet.common.protocol.SegmentNames;
import org.martlet.common.protocol.UploadNames;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.object.Found;

/// Reads the names in the stored manifest of a static large object. Without the key of an encrypted
/// one, it goes by its [ManifestAppendix].
public final class ManifestNames {
  private ManifestNames() {}

  /// @param manifest its body is read to the end, or closed
  /// @param isOpened whether it was read with its key, if it has one
  static void read(Found manifest, boolean isOpened, Consumer<SegmentNames.Name> to) {
    boolean isAppendix =
        !isOpened && manifest.isEncrypted() && !Attributes.isMadeOfParts(manifest.attributes());
    readList(manifest, isAppendix, to);
  }

  /// The same below [StaticLargeObjects], where the manifest of an upload names its parts, too.
  public static Set<ObjectPath> pathsIn(Found manifest) {
    String own = manifest.path().account();
    String account =
        Attributes.isMadeOfParts(manifest.attributes()) ? UploadNames.account(own) : own;
    Set<ObjectPath> names = new LinkedHashSet<>();
    readList(
        manifest,
        manifest.isEncrypted(),
        name -> names.add(ObjectPath.object(account, name.container(), name.object())));
    return names;
  }

  private static void readList(Found manifest, boolean isAppendix, Consumer<SegmentNames.Name> to) {
    long length = manifest.body().length() - (isAppendix ? ManifestAppendix.FOOTER_BYTES : 0);
    try (InputStream text = new BlockingBody(manifest.body()).stream()) {
      SegmentNames.read(text, length, to);
      // Reads the end, so that the connection can be reused.
      text.transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      throw Failure.unavailable("the names in the manifest cannot be read", e);
    }
  }
}
