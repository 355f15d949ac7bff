package org.martlet.e2e.chaos;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.PartitionId;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingFile;
import org.martlet.common.tls.Trust;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.ServerFiles;

/// Asks storage servers directly, signed as a server would, and knows where names belong.
///
/// Threads: any.
final class Backend {
  static final String POLICY = "X-Backend-Storage-Policy-Index";

  private final Cluster cluster;
  private final Path rings;
  private final BackendSignature signature;
  private final HttpClient http;
  private final String scheme;

  /// @param clusterFile is read once
  /// @param rings a directory with the rings as everybody has them
  Backend(Path clusterFile, Path rings) {
    this.cluster = ServerFiles.cluster(clusterFile);
    this.rings = rings;
    this.signature = cluster.signature(InstantSource.system());
    HttpClient.Builder client =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(10));
    cluster.tls().trust().map(Backend::trusting).ifPresent(client::sslContext);
    this.http = client.build();
    this.scheme = cluster.config().tls().betweenServers() ? "https://" : "http://";
  }

  private static SSLContext trusting(Trust trust) {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, new TrustManager[] {trust}, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /// Its secrets and policies. For rings, ask [#ring].
  Cluster cluster() {
    return cluster;
  }

  /// As it is now.
  Ring ring(String name) throws IOException {
    return RingFile.read(rings.resolve(name + ".ring.gz"));
  }

  /// The rings of listings and records.
  List<String> replicatedRings() {
    return Stream.concat(
            cluster.policies().all().stream().map(StoragePolicy::ringName),
            Stream.of("container", "account"))
        .toList();
  }

  /// The same, and those of fragments.
  List<String> ringNames() {
    return Stream.concat(
            replicatedRings().stream(),
            cluster.policies().all().stream().map(StoragePolicy::bodyRingName))
        .distinct()
        .toList();
  }

  PartitionId partition(Ring ring, ObjectPath path) {
    return ring.partition(cluster.hasher().hash(path));
  }

  /// GET of a path with its query.
  HttpResponse<byte[]> get(String address, String target, String... more) throws IOException {
    return send("GET", address, target, more);
  }

  HttpResponse<byte[]> send(String method, String address, String target, String... more)
      throws IOException {
    Headers signed = new Headers();
    signature.sign(method, target, 0, signed);
    List<String> headers = new ArrayList<>(List.of(more));
    signed.forEach(
        (name, value) -> {
          headers.add(name);
          headers.add(value);
        });
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(scheme + address + target))
            .timeout(Duration.ofSeconds(20))
            .method(method, HttpRequest.BodyPublishers.noBody())
            .headers(headers.toArray(String[]::new))
            .build();
    try {
      return http.send(request, HttpResponse.BodyHandlers.ofByteArray());
    } catch (InterruptedException e) {
      throw new AssertionError("interrupted", e);
    }
  }

  /// Empty if a server is ready there. One that only answers may still be opening its devices, and
  /// refuses requests for them.
  Optional<String> whyNotReady(String address) {
    try {
      HttpResponse<byte[]> answer = get(address, "/ready");
      return answer.statusCode() == 200
          ? Optional.empty()
          : Optional.of(
              answer.statusCode() + " " + new String(answer.body(), StandardCharsets.UTF_8));
    } catch (IOException e) {
      return Optional.of(e.toString());
    }
  }

  /// Empty if every device with a weight has a vote in all its rings: it is online, and has
  /// compared itself with its peers.
  Optional<String> whoLacksAVote() {
    try {
      for (String name : replicatedRings()) {
        Ring ring = ring(name);
        for (RingDevice device : ring.devices()) {
          Optional<String> lack =
              device.weight() > 0 ? whyNoVote(name, ring, device) : Optional.empty();
          if (lack.isPresent()) {
            return Optional.of(device.label() + " in the ring " + name + ": " + lack.get());
          }
        }
      }
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(e.toString());
    }
  }

  /// Asks for an unused name of which the device is a primary: about others it says only that it
  /// has left.
  private Optional<String> whyNoVote(String name, Ring ring, RingDevice device) throws IOException {
    ObjectPath path =
        IntStream.range(0, 100_000)
            .mapToObj(number -> unused(name, "unused" + number))
            .filter(each -> ring.primaries(partition(ring, each)).contains(device))
            .findFirst()
            .orElseThrow();
    HttpResponse<byte[]> answer =
        get(
            device.address(),
            "/" + device.device() + "/" + partition(ring, path).value() + path,
            POLICY,
            Integer.toString(ClusterFiles.policyOf(name)));
    String standing = ObjectReads.header(answer, BackendHeaders.STANDING);
    return answer.statusCode() == 404 && List.of("", "newcomer").contains(standing)
        ? Optional.empty()
        : Optional.of(answer.statusCode() + " " + standing);
  }

  private static ObjectPath unused(String ring, String name) {
    return switch (ring) {
      case "account" -> ObjectPath.account(name);
      case "container" -> ObjectPath.container(ProxyClient.ACCOUNT, name);
      default -> ObjectPath.object(ProxyClient.ACCOUNT, "unused", name);
    };
  }
}
