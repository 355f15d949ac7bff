package org.martlet.e2e.collectors;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.e2e.collectors.Account.ok;

import java.io.IOException;
import java.util.Arrays;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.collectors.Sample.Shape;
import software.amazon.awssdk.services.s3.model.UploadPartCopyRequest;

/// The writers that are requests of a client.
final class ClientWriters {
  /// Ends the names of containers in which the segment remover is to work.
  static final String SEGMENTS = "segments";

  private static final String ORIGINAL = "original";

  private ClientWriters() {}

  static void put(Workspace work) throws IOException {
    for (Bucket bucket : work.buckets()) {
      for (Sample sample : bucket.samples()) {
        if (!bucket.isVersioned()) {
          bucket.upload(Sample.of(sample.name(), Shape.LARGE));
        }
        ok(bucket.swift().put(bucket.path(sample.name()), sample.bytes()));
      }
      work.expectSamples(bucket);
    }
  }

  /// Each part has a first attempt, which is garbage beside the part that counts.
  static void multipart(Workspace work) throws IOException {
    for (Bucket bucket : work.buckets()) {
      for (Sample sample : bucket.samples()) {
        if (!bucket.isVersioned()) {
          bucket.upload(Sample.of(sample.name(), Shape.ONE_PART));
        }
        bucket.uploadInParts(
            sample,
            (upload, number, from, to) -> {
              bucket.uploadPart(sample.name(), upload, number, new byte[1]);
              byte[] part = Arrays.copyOfRange(sample.bytes(), from, to);
              return bucket.uploadPart(sample.name(), upload, number, part);
            });
      }
      work.expectSamples(bucket);
    }
  }

  /// By both APIs.
  static void copy(Workspace work) throws IOException {
    for (Bucket bucket : work.buckets()) {
      for (Sample sample : bucket.samples()) {
        Sample bySwift = sample.named("swift-" + sample.name());
        bucket.upload(sample.named(ORIGINAL));
        copyObject(bucket, ORIGINAL, sample.name(), "COPY");
        ok(bucket.swift().copy(bucket.path(ORIGINAL), "Destination", bucket.path(bySwift.name())));
        work.expect(bucket, bySwift);
      }
      bucket.destroy(ORIGINAL);
      work.expectSamples(bucket);
    }
  }

  /// As clients of S3 change metadata.
  static void copyOntoItself(Workspace work) throws IOException {
    for (Bucket bucket : work.buckets()) {
      for (Sample sample : bucket.samples()) {
        bucket.upload(sample);
        String original = bucket.versions(sample.name()).getFirst().versionId();
        copyObject(bucket, sample.name(), sample.name(), "REPLACE");
        if (bucket.isVersioned()) {
          bucket
              .s3()
              .deleteObject(it -> it.bucket(bucket.name()).key(sample.name()).versionId(original));
        }
      }
      work.expectSamples(bucket);
    }
  }

  private static void copyObject(Bucket bucket, String from, String to, String directive) {
    bucket
        .s3()
        .copyObject(
            copy ->
                copy.sourceBucket(bucket.name())
                    .sourceKey(from)
                    .destinationBucket(bucket.name())
                    .destinationKey(to)
                    .metadataDirective(directive));
  }

  static void partCopy(Workspace work) throws IOException {
    for (Bucket bucket : work.buckets()) {
      for (Sample sample : bucket.samples()) {
        bucket.upload(sample.named(ORIGINAL));
        var copy =
            UploadPartCopyRequest.builder()
                .sourceBucket(bucket.name())
                .sourceKey(ORIGINAL)
                .destinationBucket(bucket.name())
                .destinationKey(sample.name());
        bucket.uploadInParts(
            sample,
            (upload, number, from, to) -> {
              copy.uploadId(upload)
                  .partNumber(number)
                  .copySourceRange("bytes=" + from + "-" + (to - 1));
              return bucket.s3().uploadPartCopy(copy.build()).copyPartResult().eTag();
            });
      }
      bucket.destroy(ORIGINAL);
      work.expectSamples(bucket);
    }
  }

  /// First out of a bucket that is then deleted, and then within the bucket.
  static void rename(Workspace work) throws IOException {
    for (Bucket bucket : work.buckets()) {
      Bucket first = bucket.createSibling("first");
      SwiftClient swift = bucket.swift();
      for (Sample sample : bucket.samples()) {
        first.upload(sample);
        if (bucket.isVersioned() && sample.isCurrent()) {
          // The new name must be free.
          ok(swift.delete(bucket.path(sample.name())));
        }
        ok(swift.copy(first.path(sample.name()), "X-Rename-To", bucket.path(ORIGINAL)));
        ok(swift.copy(bucket.path(ORIGINAL), "X-Rename-To", bucket.path(sample.name())));
      }
      bucket.destroy(ORIGINAL);
      ok(swift.delete(first.path()));
      work.expectSamples(bucket);
    }
  }

  /// Only a copy of each manifest stays.
  static void staticLargeObject(Workspace work) throws IOException {
    for (Bucket bucket : work.buckets()) {
      Bucket segments = bucket.createSibling(SEGMENTS);
      for (Sample sample : bucket.samples()) {
        putStatic(bucket, segments, sample.named(ORIGINAL));
        String manifest = bucket.path(ORIGINAL) + "?multipart-manifest=get";
        ok(bucket.swift().copy(manifest, "Destination", bucket.path(sample.name())));
      }
      bucket.destroy(ORIGINAL);
      work.expectSamples(bucket);
    }
  }

  static void dynamicLargeObject(Workspace work) throws IOException {
    for (Bucket bucket : work.buckets()) {
      Bucket segments = bucket.createSibling(SEGMENTS);
      for (Sample sample : bucket.samples()) {
        putDynamic(bucket, segments, sample);
      }
      work.expectSamples(bucket);
    }
  }

  static void putStatic(Bucket bucket, Bucket segments, Sample sample) throws IOException {
    String prefix = putSegments(segments, sample);
    String manifest = "[{\"path\": \"/%s1\"}, {\"path\": \"/%<s2\"}]".formatted(prefix);
    ok(
        bucket
            .swift()
            .put(bucket.path(sample.name()) + "?multipart-manifest=put", manifest.getBytes(UTF_8)));
  }

  static void putDynamic(Bucket bucket, Bucket segments, Sample sample) throws IOException {
    String prefix = putSegments(segments, sample);
    ok(bucket.swift().put(bucket.path(sample.name()), Bucket.EMPTY, "X-Object-Manifest", prefix));
  }

  /// @return the container and prefix of the segments `1` and `2`
  private static String putSegments(Bucket segments, Sample sample) throws IOException {
    String prefix = segments.name() + "/" + sample.seed() + "/";
    byte[] bytes = sample.bytes();
    int cut = bytes.length - 100;
    ok(segments.swift().put("/" + prefix + 1, Arrays.copyOf(bytes, cut)));
    ok(segments.swift().put("/" + prefix + 2, Arrays.copyOfRange(bytes, cut, bytes.length)));
    return prefix;
  }

  /// Each object goes to the archive, and comes back.
  static void versionsLocation(Workspace work) throws IOException {
    for (Bucket bucket : work.plainBuckets()) {
      Bucket archive = bucket.createSibling("archive");
      ok(bucket.swift().post(bucket.path(), "X-Versions-Location", archive.name()));
      for (Sample sample : bucket.samples()) {
        bucket.upload(sample);
        bucket.upload(Sample.of(sample.name(), Shape.ONE_PART));
        ok(bucket.swift().delete(bucket.path(sample.name())));
      }
      assertThat(archive.versions("")).isEmpty();
      work.expectSamples(bucket);
    }
  }

  /// An overwrite and a deletion each leave a version in the archive.
  static void historyLocation(Workspace work) throws IOException {
    for (Bucket bucket : work.plainBuckets()) {
      Bucket archive = bucket.createSibling("archive");
      ok(bucket.swift().post(bucket.path(), "X-History-Location", archive.name()));
      for (Sample overwritten : bucket.samples()) {
        String name = overwritten.name();
        Sample deleted = Sample.of(name, Shape.ONE_PART);
        bucket.upload(overwritten);
        bucket.upload(deleted);
        ok(bucket.swift().delete(bucket.path(name)));
        var archived = archive.versions("%03x%s/".formatted(name.length(), name));
        work.expect(archive, overwritten.named(archived.get(0).key()));
        work.expect(archive, deleted.named(archived.get(1).key()));
      }
    }
  }
}
