package org.martlet.cli.salvage;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import org.martlet.common.http.ByteRange;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.UploadNames;
import org.martlet.objectserver.salvage.Catalog;
import org.martlet.objectserver.salvage.SalvagedVersion;
import org.martlet.objectserver.salvage.Unreadable;
import org.martlet.storageservice.large.DynamicLargeObjects;
import org.martlet.storageservice.large.ManifestEntry;
import org.martlet.storageservice.large.ManifestFormat;
import org.martlet.storageservice.object.Symlink;

/// Gives the bytes that a client would download: it joins the parts and segments of large objects.
record Contents(Catalog catalog, PlainVersion.Keys keys) {
  /// More than manifests and links can be nested.
  private static final int MAX_DEPTH = 30;

  void write(PlainVersion version, OutputStream to) throws IOException {
    var prefix = DynamicLargeObjects.Prefix.of(version.path(), version.attributes());
    if (prefix.isEmpty() || version.isStaticManifest()) {
      write(version, version.content(), to, 0);
      return;
    }
    catalog.forEachName(
        prefix.get().container() + "/" + prefix.get().text(),
        path -> {
          List<SalvagedVersion> versions = catalog.versions(path);
          boolean hasCurrent = versions.stream().anyMatch(SalvagedVersion::isCurrent);
          for (SalvagedVersion stored : versions) {
            if (hasCurrent ? stored.isCurrent() : stored.isQuarantined()) {
              PlainVersion segment = new PlainVersion(path, stored, keys);
              write(segment, segment.content(), to, 1);
            }
          }
        });
  }

  private void write(PlainVersion version, ByteRange range, OutputStream to, int depth)
      throws IOException {
    if (version.isStaticManifest()) {
      join(version, range, to, depth);
    } else {
      try (InputStream bytes = version.open(range)) {
        bytes.transferTo(to);
      }
    }
  }

  private void join(PlainVersion manifest, ByteRange range, OutputStream to, int depth)
      throws IOException {
    String own = manifest.path().account();
    String account =
        Attributes.isMadeOfParts(manifest.attributes()) ? UploadNames.account(own) : own;
    try (InputStream text = manifest.open(manifest.body());
        var entries = new ManifestFormat.Entries(text)) {
      long position = 0;
      while (position < range.end()) {
        ManifestEntry entry =
            entries.next().orElseThrow(() -> new Unreadable("its manifest ends too early"));
        long first = Math.max(0, range.start() - position);
        long end = Math.min(entry.length(), range.end() - position);
        position += entry.length();
        if (first < end) {
          switch (entry) {
            case ManifestEntry.Data data ->
                to.write(data.bytes(), (int) first, (int) (end - first));
            case ManifestEntry.Segment segment -> {
              ObjectPath path = ObjectPath.object(account, segment.container(), segment.object());
              long start = segment.range().map(ByteRange::start).orElse(0L);
              write(
                  find(path, segment, depth),
                  new ByteRange(start + first, start + end),
                  to,
                  depth + 1);
            }
          }
        }
      }
    }
  }

  private PlainVersion find(ObjectPath path, ManifestEntry.Segment wanted, int depth)
      throws IOException {
    for (SalvagedVersion stored : catalog.versions(path)) {
      if (stored.isCurrent() && depth < MAX_DEPTH) {
        PlainVersion version = new PlainVersion(path, stored, keys);
        Optional<Symlink> link = Symlink.of(version.attributes());
        if (link.isPresent()) {
          return find(link.get().from(path), wanted, depth + 1);
        }
        if (version.hasEtag(wanted.hash()) && version.content().length() == wanted.size()) {
          return version;
        }
      }
    }
    throw new Unreadable("its part " + path + " is on none of these disks, or has changed");
  }
}
