package org.martlet.e2e.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.SharedCluster;
import org.martlet.e2e.Tenant;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ObjectCannedACL;
import software.amazon.awssdk.services.s3.model.S3Exception;

/// Policies of buckets through Amazon's SDK, and `martlet access explain` beside it.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(SharedCluster.class)
class PoliciesIT {
  private Tenant tenant;
  private S3Client owner;
  private S3Client reader;

  @BeforeAll
  void start(Tenant tenant) {
    this.tenant = tenant;
    owner = tenant.s3();
    reader = tenant.s3(tenant.guest(), Tenant.KEY);
    owner.createBucket(request -> request.bucket("photos"));
    owner.putObject(request -> request.bucket("photos").key("a"), RequestBody.fromString("hello"));
  }

  @AfterAll
  void stop() {
    owner.close();
    reader.close();
  }

  private static void refused(String code, ThrowingCallable request) {
    assertThatThrownBy(request)
        .isInstanceOfSatisfying(
            S3Exception.class,
            problem -> assertThat(problem.awsErrorDetails().errorCode()).isEqualTo(code));
  }

  private String explained(String who, String action) throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(List.of(MartletProcess.home().resolve("martlet").toString()));
    command.addAll(List.of("access", "explain", "/photos/a", "--user", who, "--do", action));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder
        .environment()
        .putAll(
            Map.of(
                "MARTLET_BUILD",
                "never",
                "ST_AUTH",
                tenant.url() + "/auth/v1.0",
                "ST_USER",
                tenant.owner(),
                "ST_KEY",
                Tenant.KEY));
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    process.waitFor();
    return output.strip();
  }

  @Test
  void aPolicyAllowsAndDeniesAndOwnersLearnWhy() throws Exception {
    refused("NoSuchBucketPolicy", () -> owner.getBucketPolicy(request -> request.bucket("photos")));
    refused("AccessDenied", () -> read(reader));
    assertThat(explained(tenant.guest(), "s3:GetObject")).isEqualTo("denied: nothing allows it");

    String policy =
        """
        {"Version": "2012-10-17", "Statement": [
          {"Sid": "readers", "Effect": "Allow", "Action": "s3:GetObject",
           "Principal": {"AWS": "arn:aws:iam::%s:user/guest"},
           "Resource": "arn:aws:s3:::photos/*"},
          {"Sid": "keep", "Effect": "Deny", "Principal": "*", "Action": "s3:DeleteObject*",
           "Resource": "arn:aws:s3:::photos/*"}]}
        """
            .formatted(tenant.account());
    owner.putBucketPolicy(request -> request.bucket("photos").policy(policy));
    assertThat(owner.getBucketPolicy(request -> request.bucket("photos")).policy())
        .isEqualTo(policy);
    assertThat(
            owner
                .getBucketPolicyStatus(request -> request.bucket("photos"))
                .policyStatus()
                .isPublic())
        .isFalse();
    assertThat(read(reader)).isEqualTo("hello");
    refused("AccessDenied", () -> owner.deleteObject(request -> request.bucket("photos").key("a")));
    assertThat(explained(tenant.guest(), "s3:GetObject"))
        .isEqualTo("allowed: policy, statement readers");
    assertThat(explained(tenant.owner(), "s3:DeleteObject"))
        .isEqualTo("denied: policy, statement keep");

    owner.deleteBucketPolicy(request -> request.bucket("photos"));
    refused("AccessDenied", () -> read(reader));
  }

  private static String read(S3Client who) {
    return who.getObjectAsBytes(request -> request.bucket("photos").key("a")).asUtf8String();
  }

  @Test
  void aBlockKeepsABucketPrivate() {
    owner.createBucket(request -> request.bucket("closed"));
    owner.putPublicAccessBlock(
        request ->
            request
                .bucket("closed")
                .publicAccessBlockConfiguration(
                    block -> block.blockPublicAcls(true).blockPublicPolicy(true)));
    assertThat(
            owner
                .getPublicAccessBlock(request -> request.bucket("closed"))
                .publicAccessBlockConfiguration()
                .blockPublicPolicy())
        .isTrue();
    String open =
        """
        {"Statement": {"Effect": "Allow", "Principal": "*", "Action": "s3:GetObject",
         "Resource": "arn:aws:s3:::closed/*"}}
        """;
    refused(
        "AccessDenied",
        () -> owner.putBucketPolicy(request -> request.bucket("closed").policy(open)));
    refused(
        "AccessDenied",
        () ->
            owner.putObject(
                request -> request.bucket("closed").key("a").acl(ObjectCannedACL.PUBLIC_READ),
                RequestBody.fromString("no")));
    // What a bucket was set to ends with it.
    owner.deleteBucket(request -> request.bucket("closed"));
    owner.createBucket(request -> request.bucket("closed"));
    owner.putBucketPolicy(request -> request.bucket("closed").policy(open));
  }
}
