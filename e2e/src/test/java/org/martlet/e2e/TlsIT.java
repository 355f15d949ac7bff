package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Iterables;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.runtime.Waiting;
import org.martlet.common.tls.TestAuthority;
import org.martlet.common.tls.TlsFiles;
import org.martlet.common.tls.Trust;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/// A cluster in which everything is said over TLS, between servers, too, and clients of others.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("operations")
class TlsIT {
  private static final int NODES = 3;

  private Path work;
  private TestAuthority authority;
  private Map<String, String> environment;
  private NodeCluster cluster;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    work = directory;
    authority = TestAuthority.in(directory, "authority");
    TlsFiles files = authority.issue("server", "127.0.0.1", "127.0.0.2", "127.0.0.3");
    environment = new LinkedHashMap<>();
    for (String server : List.of("PROXY_SERVER", "OBJECT_SERVER", "CONTAINER_SERVER")) {
      environment.put("MARTLET_" + server + "__TLS__CERTIFICATE", files.certificate().toString());
      environment.put("MARTLET_" + server + "__TLS__KEY", files.key().toString());
    }
    environment.put("MARTLET_CLUSTER__TLS__BETWEEN_SERVERS", "true");
    environment.put("MARTLET_CLUSTER__TLS__CA", authority.certificates().toString());
    cluster = NodeCluster.startWithCodedClass(work.resolve("cluster"), NODES, environment);
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  private S3Client client(Path trusted) throws IOException {
    TrustManager[] trust = {Trust.in(trusted, Optional.empty())};
    return S3Client.builder()
        .endpointOverride(URI.create(cluster.url()))
        .region(Region.US_EAST_1)
        .credentialsProvider(
            StaticCredentialsProvider.create(AwsBasicCredentials.create("test:tester", "testing")))
        .forcePathStyle(true)
        .httpClientBuilder(Apache5HttpClient.builder().tlsTrustManagersProvider(() -> trust))
        .build();
  }

  /// Over TLS it does not sign the pieces of a body, only what goes before them.
  @Test
  void amazonsSdkStoresAndReads() throws IOException {
    try (S3Client s3 = client(authority.certificates())) {
      s3.createBucket(request -> request.bucket("sdk"));
      for (int size : new int[] {0, 1, 131_073, 9_000_000}) {
        byte[] content = new byte[size];
        new Random(size).nextBytes(content);
        s3.putObject(
            request -> request.bucket("sdk").key("a b/" + size), RequestBody.fromBytes(content));
        assertThat(
                s3.getObjectAsBytes(request -> request.bucket("sdk").key("a b/" + size))
                    .asByteArray())
            .isEqualTo(content);
      }
      assertThat(s3.listObjectsV2(request -> request.bucket("sdk")).keyCount()).isEqualTo(4);
    }
  }

  @Test
  void aDamagedFragmentIsDecodedAndRebuilt() throws Exception {
    // So long that even a rebuilt fragment has a file of its own.
    byte[] content = new byte[4_300_001];
    new Random(content.length).nextBytes(content);
    try (S3Client s3 = client(authority.certificates())) {
      s3.createBucket(request -> request.bucket("coded"));
      s3.putObject(
          request -> request.bucket("coded").key("o").storageClass("STANDARD_IA"),
          RequestBody.fromBytes(content));
      Path first = Iterables.getOnlyElement(blobsThatBeginWith(Arrays.copyOf(content, 100)));
      byte[] fragment = Files.readAllBytes(first);
      fragment[0] ^= 1;
      Files.write(first, fragment);

      assertThat(s3.getObjectAsBytes(request -> request.bucket("coded").key("o")).asByteArray())
          .isEqualTo(content);
      fragment[0] ^= 1;
      Waiting.await(
          "the fragment is rebuilt",
          () -> !blobsThatBeginWith(Arrays.copyOf(fragment, content.length / 2)).isEmpty());
    }
  }

  private List<Path> blobsThatBeginWith(byte[] bytes) throws IOException {
    List<Path> found = new ArrayList<>();
    for (File file : com.google.common.io.Files.fileTraverser().breadthFirst(work.toFile())) {
      if (file.isFile() && file.getPath().contains("/blobs/")) {
        try (InputStream blob = Files.newInputStream(file.toPath())) {
          if (Arrays.equals(blob.readNBytes(bytes.length), bytes)) {
            found.add(file.toPath());
          }
        } catch (NoSuchFileException e) {
          // It has just gone to quarantine.
        }
      }
    }
    return found;
  }

  @Test
  void whoTrustsSomebodyElseDoesNotConnect() throws IOException {
    try (S3Client s3 = client(TestAuthority.in(work, "stranger").certificates())) {
      assertThatThrownBy(s3::listBuckets)
          .isInstanceOf(SdkClientException.class)
          .hasMessageContaining("not signed by any CA");
    }
  }

  @Test
  void plainHttpReachesTheHealthCheckButNoBucketOfItsName() throws IOException {
    String head = "GET /healthcheck HTTP/1.1\r\nHost: a\r\nConnection: close\r\n";
    assertThat(RawHttp.exchange(cluster.url(), head + "\r\n").status()).isEqualTo(200);
    assertThat(RawHttp.exchange(cluster.url(), head + "Authorization: AWS a:b\r\n\r\n").status())
        .isEqualTo(421);
  }

  private String run(String program, String... arguments) {
    Assumptions.assumeTrue(
        Ext4Image.isInstalled(program), "not run: " + program + " is not installed");
    List<String> command =
        new ArrayList<>(
            List.of(
                "env",
                "AWS_ACCESS_KEY_ID=test:tester",
                "AWS_SECRET_ACCESS_KEY=testing",
                "AWS_REGION=us-east-1",
                "AWS_CA_BUNDLE=" + authority.certificates(),
                program));
    command.addAll(List.of(arguments));
    MartletProcess.Finished finished = MartletProcess.run(command, work);
    assertThat(finished.exitCode()).as("%s printed:%n%s", command, finished.output()).isZero();
    return finished.output();
  }

  private Path file(String name) throws IOException {
    byte[] content = new byte[9_000_000];
    new Random(name.hashCode()).nextBytes(content);
    return Files.write(work.resolve(name), content);
  }

  @Test
  void theAwsCommandLineCopiesInParts() throws IOException {
    Path file = file("aws");
    String endpoint = "--endpoint-url=" + cluster.url();
    run("aws", "--region=us-east-1", endpoint, "s3", "mb", "s3://aws");
    run("aws", "--region=us-east-1", endpoint, "s3", "cp", file.toString(), "s3://aws/file");
    Path got = work.resolve("aws-got");
    run("aws", "--region=us-east-1", endpoint, "s3", "cp", "s3://aws/file", got.toString());
    assertThat(got).hasSameBinaryContentAs(file);
  }

  /// Over TLS it does not sign what has a checksum: that follows the body.
  @Test
  void amazonsSdkForGoDoesADaysWork() {
    Path program = Path.of(System.getProperty("user.home"), ".cache/martlet-clients/sdk-go");
    assertThat(run(program.toString(), cluster.url())).endsWith("done\n");
  }

  /// It goes where the log-in tells it to.
  @Test
  void swiftsOwnClientFollowsTheStorageUrl() throws IOException {
    Path file = file("swift");
    String[] login = {
      "--os-cacert=" + authority.certificates(),
      "--auth=" + cluster.url() + "/auth/v1.0",
      "--user=test:tester",
      "--key=testing"
    };
    run(
        "swift",
        login[0],
        login[1],
        login[2],
        login[3],
        "upload",
        "swift",
        file.getFileName() + "");
    Path got = work.resolve("swift-got");
    run(
        "swift",
        login[0],
        login[1],
        login[2],
        login[3],
        "download",
        "--output=" + got,
        "swift",
        "swift");
    assertThat(got).hasSameBinaryContentAs(file);
  }

  @Test
  void commandsSpeakToServersOverTls() {
    try (MartletProcess rings =
        MartletProcess.start(
            environment,
            "ring",
            "show",
            "--cluster",
            cluster.clusterFile().toString(),
            "--server",
            URI.create(cluster.url()).getAuthority())) {
      assertThat(rings.exitCode()).as(rings.output()).isZero();
    }
  }
}
