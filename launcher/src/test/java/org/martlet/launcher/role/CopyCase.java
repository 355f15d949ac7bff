package org.martlet.launcher.role;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpDate;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.ProxyServerConfig;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ClusterCaller;
import org.martlet.storageservice.wiring.StorageService;

/// Three replicas with erasure coding, the storage service beside them, and requests of the S3 API.
abstract class CopyCase extends NodeCase {
  StorageService service;
  ObjectPath bucket;

  CopyCase() {
    super("");
  }

  @Override
  void adapt() throws Exception {
    Path file = root.resolve("cluster.toml");
    Files.writeString(
        file,
        Files.readString(file).replace("default = true", "default = true\nerasure = \"2+1\""));
    writeRing("object", 1, 3, 0, 1, 2);
    writeRing("fragments", 1, 3, 2, 1, 0);
    createDevice("d2");
  }

  @BeforeAll
  void openService() throws Exception {
    var proxy =
        runtime
            .configuration()
            .read(
                ConfigRole.PROXY_SERVER,
                root.resolve("proxy-server.toml"),
                ProxyServerConfig::read);
    service = ProxyService.storageOfNode(proxy.config().encryption(), cluster, runtime);
  }

  @AfterAll
  void closeService() {
    service.close();
  }

  /// Overwrites the beginning of every blob that the devices have.
  void damageBlobs() throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      for (Path blob :
          files
              .filter(file -> file.toString().contains("/blobs/") && Files.isRegularFile(file))
              .toList()) {
        try (RandomAccessFile bytes = new RandomAccessFile(blob.toFile(), "rw")) {
          bytes.writeBytes("damaged bytes");
        }
      }
    }
  }

  static Caller caller() {
    return new ClusterCaller(UUID.randomUUID().toString(), Instant.now());
  }

  /// With signature version 2, which leaves out the parameters from `&key-marker` on.
  HttpResponse<String> s3(String method, String target, String body, String... amz)
      throws Exception {
    String path = "/" + bucket.container() + target;
    String date = HttpDate.format(Instant.now().getEpochSecond());
    String md5 =
        body.isEmpty()
            ? ""
            : Base64.getEncoder().encodeToString(Md5.digest().digest(body.getBytes(UTF_8)));
    String signed =
        String.join(
            "\n",
            method,
            md5,
            "",
            date,
            (amz.length == 0 ? "" : amz[0] + ":" + amz[1] + "\n")
                + path.replaceFirst("&key-marker.*", ""));
    byte[] mac =
        Hashing.hmacSha1("a key of the test".getBytes(UTF_8)).hashString(signed, UTF_8).asBytes();
    var request =
        HttpRequest.newBuilder(URI.create(url + path))
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .header("Date", date)
            .header("Authorization", "AWS test:admin:" + Base64.getEncoder().encodeToString(mac));
    (body.isEmpty() ? Headers.of(amz) : Headers.of(amz).set("Content-MD5", md5))
        .forEach(request::header);
    return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  String s3(String target) throws Exception {
    return s3("GET", target, "").body();
  }

  static String header(HttpResponse<?> response, String name) {
    return response.headers().firstValue(name).orElse("none in " + response.body());
  }
}
