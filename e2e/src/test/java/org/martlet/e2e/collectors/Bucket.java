package org.martlet.e2e.collectors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.e2e.collectors.Account.ok;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.martlet.common.model.ObjectPath;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.collectors.Sample.Shape;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.LifecycleRule;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import software.amazon.awssdk.services.s3.model.S3Exception;

/// A bucket, and the requests that writers and decoys share.
record Bucket(Account account, String name, Policy policy, boolean isVersioned) {
  static final byte[] EMPTY = new byte[0];

  /// The storage policies of `martlet up --erasure`.
  enum Policy {
    CODED(0, "erasure", "STANDARD_IA"),
    REPLICATED(1, "replicated", "REPLICATED");

    final int index;
    final String label;
    final String storageClass;

    Policy(int index, String label, String storageClass) {
      this.index = index;
      this.label = label;
      this.storageClass = storageClass;
    }

    Policy other() {
      return this == CODED ? REPLICATED : CODED;
    }
  }

  /// Stores the bytes from `from` up to `to` as a part, and returns its ETag.
  interface PartWriter {
    String write(String upload, int number, int from, int to);
  }

  Bucket create() throws IOException {
    return createWith("X-Storage-Policy", policy.label);
  }

  /// Creates its counterpart at the second site, which has only one policy.
  Bucket createIn(Account other) throws IOException {
    return in(other).createWith();
  }

  private Bucket createWith(String... settings) throws IOException {
    List<String> headers = new ArrayList<>(List.of(settings));
    if (isVersioned) {
      headers.addAll(List.of("X-Versions-Enabled", "true"));
    }
    ok(swift().put(path(), EMPTY, headers.toArray(String[]::new)));
    return this;
  }

  /// Creates another bucket of the same policy, without versioning.
  Bucket createSibling(String suffix) throws IOException {
    return new Bucket(account, name + "-" + suffix, policy, false).create();
  }

  /// The bucket of the same name and kind in another account.
  Bucket in(Account other) {
    return new Bucket(other, name, policy, isVersioned);
  }

  SwiftClient swift() {
    return account.swift();
  }

  S3Client s3() {
    return account.s3();
  }

  String path() {
    return "/" + name;
  }

  String path(String object) {
    return path() + "/" + object;
  }

  ObjectPath backendPath() {
    return ObjectPath.container(account.id(), name);
  }

  ObjectPath backendPath(String object) {
    return ObjectPath.object(account.id(), name, object);
  }

  /// A small, a large and a multipart object, each after a noncurrent version if the bucket keeps
  /// versions. Two parts take 5 MiB, so only one kind of bucket gets them.
  List<Sample> samples() {
    List<Sample> samples = new ArrayList<>();
    Shape multipart = policy == Policy.CODED && !isVersioned ? Shape.TWO_PARTS : Shape.ONE_PART;
    for (Shape shape : List.of(Shape.SMALL, Shape.LARGE, multipart)) {
      String object = shape.name().toLowerCase(Locale.ROOT);
      int seed = backendPath(object).toString().hashCode();
      if (isVersioned) {
        samples.add(new Sample(object, shape, ~seed, false));
      }
      samples.add(new Sample(object, shape, seed, true));
    }
    return samples;
  }

  /// Uploads its [#samples].
  void fill() {
    samples().forEach(this::upload);
  }

  void upload(Sample sample) {
    byte[] bytes = sample.bytes();
    if (!sample.shape().isMultipart()) {
      s3().putObject(put -> put.bucket(name).key(sample.name()), RequestBody.fromBytes(bytes));
      return;
    }
    uploadInParts(
        sample,
        (upload, number, from, to) ->
            uploadPart(sample.name(), upload, number, Arrays.copyOfRange(bytes, from, to)));
  }

  void uploadInParts(Sample sample, PartWriter writer) {
    String upload = beginUpload(sample.name());
    List<CompletedPart> parts = new ArrayList<>();
    int from = 0;
    for (int size : sample.shape().sizes) {
      int number = parts.size() + 1;
      String etag = writer.write(upload, number, from, from + size);
      parts.add(CompletedPart.builder().partNumber(number).eTag(etag).build());
      from += size;
    }
    s3().completeMultipartUpload(
            end ->
                end.bucket(name)
                    .key(sample.name())
                    .uploadId(upload)
                    .multipartUpload(all -> all.parts(parts)));
  }

  String beginUpload(String object) {
    return s3().createMultipartUpload(begin -> begin.bucket(name).key(object)).uploadId();
  }

  String uploadPart(String object, String upload, int number, byte[] bytes) {
    return s3().uploadPart(
            part -> part.bucket(name).key(object).uploadId(upload).partNumber(number),
            RequestBody.fromBytes(bytes))
        .eTag();
  }

  List<ObjectVersion> versions(String prefix) {
    return s3().listObjectVersions(list -> list.bucket(name).prefix(prefix)).versions();
  }

  /// Removes all versions below a prefix for good.
  void destroy(String prefix) {
    for (ObjectVersion version : versions(prefix)) {
      s3().deleteObject(it -> it.bucket(name).key(version.key()).versionId(version.versionId()));
    }
  }

  /// Adds a lifecycle rule for all objects.
  void addRule(Consumer<LifecycleRule.Builder> action) {
    List<LifecycleRule> rules = new ArrayList<>();
    try {
      rules.addAll(s3().getBucketLifecycleConfiguration(of -> of.bucket(name)).rules());
    } catch (S3Exception e) {
      assertThat(e.awsErrorDetails().errorCode()).isEqualTo("NoSuchLifecycleConfiguration");
    }
    rules.add(
        LifecycleRule.builder().status("Enabled").filter(all -> {}).applyMutation(action).build());
    s3().putBucketLifecycleConfiguration(
            put -> put.bucket(name).lifecycleConfiguration(all -> all.rules(rules)));
  }
}
