package org.martlet.launcher.role;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.MemorySource;
import org.martlet.remote.Source;
import org.martlet.remote.SourceVersion;
import org.martlet.remote.VersionMarker;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.copy.Comparison;
import org.martlet.storageservice.copy.Comparison.Kind;
import org.martlet.storageservice.copy.Copied;
import org.martlet.storageservice.copy.Depth;

/// A bucket that is imported from a source in memory.
abstract class ImportCase extends CopyCase {
  static final Instant OLD = Instant.parse("2020-01-02T03:04:05.678Z");
  static final String LARGE = BODY.repeat(100_000);

  MemorySource source;
  MemorySource.Bucket old;
  private int buckets;

  void begin(Source.Api api, String... settings) throws Exception {
    source = new MemorySource(api);
    old = source.bucket("old");
    bucket = ObjectPath.container("AUTH_test", "bucket" + buckets++);
    create(settings);
  }

  void create(String... settings) throws Exception {
    send("PUT", bucket, "");
    service.containers().update(caller(), bucket, Headers.of(settings));
    service.imports().begin(caller(), bucket, "remote", "", "old", BucketImport.State.COPYING);
  }

  Copied copy(String name) throws Exception {
    return service.copies().into(caller(), bucket, source).copy(name);
  }

  List<Comparison> compare(String name) throws Exception {
    List<Comparison> all = new ArrayList<>();
    for (ListedVersion version :
        source.versionsOf("old", name, VersionMarker.START, 100).versions()) {
      all.add(
          service.copies().into(caller(), bucket, source).compare(version, Depth.Fixed.ALL_BYTES));
    }
    return all;
  }

  void assertCompares(String name, Kind... kinds) throws Exception {
    List<Comparison> all = compare(name);
    assertThat(all).as("%s: %s", name, all).extracting(Comparison::kind).containsExactly(kinds);
  }

  MemorySource.Stored put(String name, String id, Instant at, String body) {
    return old.put(name, id, at, body.getBytes(UTF_8));
  }

  /// What a plain request gets of a manifest or a symlink.
  MemorySource.Stored served(String body, String etag) {
    var content = source.bucket("served").put("o", "null", OLD, body.getBytes(UTF_8));
    content.etag = etag;
    return content;
  }

  static SourceVersion.Swift swift(SourceVersion.Form form) {
    return new SourceVersion.Swift(Timestamp.of(OLD), Optional.empty(), form);
  }
}
