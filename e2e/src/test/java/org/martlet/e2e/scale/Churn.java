package org.martlet.e2e.scale;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.zip.CRC32;
import org.martlet.e2e.SwiftClient;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;

/// One client that keeps a fixed amount of data, and replaces random objects of it without end.
/// Half of the replacements take a new name, and delete the old one.
final class Churn {
  static final String PLAIN = "plain";
  static final String VERSIONED = "versioned";

  /// @param percent of the objects
  /// @param factor the bytes on disks for each byte, with three replicas and 2+2
  private enum Kind {
    SMALL(70, 200_000, 3),
    VERSION(10, 200_000, 3),
    CODED(17, 1_500_000, 2),
    MULTIPART(3, 3_000_000, 2);

    final int percent;
    final int most;
    final int factor;

    Kind(int percent, int most, int factor) {
      this.percent = percent;
      this.most = most;
      this.factor = factor;
    }

    String bucket() {
      return this == VERSION ? VERSIONED : PLAIN;
    }
  }

  private record Kept(Kind kind, int size, String name, String version, long crc) {}

  private final SwiftClient swift;
  private final S3Client s3;
  private final Random random;
  private final byte[] noise = new byte[4 << 20];
  private final List<Kept> kept = new ArrayList<>();

  Churn(SwiftClient swift, S3Client s3, long seed) {
    this.swift = swift;
    this.s3 = s3;
    this.random = new Random(seed);
    random.nextBytes(noise);
  }

  /// Adds an object.
  void grow() throws IOException {
    int choice = random.nextInt(100);
    for (Kind kind : Kind.values()) {
      choice -= kind.percent;
      if (choice < 0) {
        int least = kind.factor == 2 ? 300_000 : 1_000;
        kept.add(write(kind, random.nextInt(least, kind.most), newName()));
        return;
      }
    }
  }

  /// @return the bytes that this has written to disks
  long replaceOne() throws IOException {
    int slot = random.nextInt(kept.size());
    Kept old = kept.get(slot);
    boolean overwrites = random.nextBoolean();
    kept.set(slot, write(old.kind(), old.size(), overwrites ? old.name() : newName()));
    if (old.kind() == Kind.VERSION) {
      s3.deleteObject(it -> it.bucket(VERSIONED).key(old.name()).versionId(old.version()));
    } else if (!overwrites) {
      assertThat(swift.delete("/" + PLAIN + "/" + old.name()).statusCode()).isEqualTo(204);
    }
    return (long) old.size() * old.kind().factor;
  }

  private String newName() {
    return "%016x".formatted(random.nextLong());
  }

  private Kept write(Kind kind, int size, String name) throws IOException {
    int from = random.nextInt(noise.length - size);
    byte[] body = Arrays.copyOfRange(noise, from, from + size);
    String version = "";
    switch (kind) {
      case SMALL, CODED ->
          assertThat(swift.put("/" + PLAIN + "/" + name, body).statusCode()).isEqualTo(201);
      case VERSION ->
          version =
              s3.putObject(
                      it -> it.bucket(VERSIONED).key(name).serverSideEncryption("AES256"),
                      RequestBody.fromBytes(body))
                  .versionId();
      case MULTIPART -> upload(name, body);
    }
    return new Kept(kind, size, name, version, crc(body));
  }

  private void upload(String name, byte[] body) {
    String id = s3.createMultipartUpload(it -> it.bucket(PLAIN).key(name)).uploadId();
    String etag =
        s3.uploadPart(
                it -> it.bucket(PLAIN).key(name).uploadId(id).partNumber(1),
                RequestBody.fromBytes(body))
            .eTag();
    CompletedPart part = CompletedPart.builder().partNumber(1).eTag(etag).build();
    s3.completeMultipartUpload(
        it -> it.bucket(PLAIN).key(name).uploadId(id).multipartUpload(of -> of.parts(part)));
  }

  private static long crc(byte[] body) {
    CRC32 crc = new CRC32();
    crc.update(body);
    return crc.getValue();
  }

  List<String> names(String bucket) {
    return kept.stream().filter(one -> one.kind().bucket().equals(bucket)).map(Kept::name).toList();
  }

  void readAll() throws IOException {
    for (Kept one : kept) {
      HttpResponse<byte[]> read = swift.get("/" + one.kind().bucket() + "/" + one.name());
      assertThat(crc(read.body())).as("%s: %d", one, read.statusCode()).isEqualTo(one.crc());
    }
  }
}
