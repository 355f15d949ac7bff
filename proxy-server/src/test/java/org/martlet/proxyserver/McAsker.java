package org.martlet.proxyserver;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Random;
import org.martlet.common.model.Macs;
import org.martlet.common.model.Sha256;
import org.martlet.proxyserver.minio.cipher.CipherSuite;
import org.martlet.proxyserver.minio.cipher.MessageCipher;

/// Somebody who asks MinIO's admin API, as `mc` does.
record McAsker(HttpClient http, int port, String id, String secret) {
  private static final MessageCipher CIPHER = new MessageCipher(CipherSuite::key, new Random(1));
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

  /// @param line such as `GET group?group=g`, with the parameters in order
  /// @return the status and the decrypted body, with single quotes for double ones
  String ask(String line) throws Exception {
    return ask(line, "");
  }

  /// @param json with single quotes
  String ask(String line, String json) throws Exception {
    return send(line, bytes(json));
  }

  String askEncrypted(String line, String json) throws Exception {
    return send(line, CIPHER.encrypt(CipherSuite.PBKDF2_AES_GCM, secret, bytes(json)));
  }

  private static byte[] bytes(String json) {
    return json.replace('\'', '"').getBytes(UTF_8);
  }

  private String send(String line, byte[] body) throws Exception {
    String method = line.split(" ")[0];
    URI url = URI.create("http://127.0.0.1:" + port + "/minio/admin/v3/" + line.split(" ")[1]);
    String time = TIME.format(Instant.now());
    String scope = time.substring(0, 8) + "//s3/aws4_request";
    String canonical =
        String.join(
            "\n",
            method,
            url.getRawPath(),
            Objects.toString(url.getRawQuery(), ""),
            "host:" + url.getAuthority(),
            "x-amz-date:" + time,
            "",
            "host;x-amz-date",
            Sha256.hex(body));
    byte[] key = bytes("AWS4" + secret);
    for (String part : scope.split("/")) {
      key = Macs.sha256(key, bytes(part));
    }
    byte[] signature =
        Macs.sha256(
            key,
            bytes(
                String.join("\n", "AWS4-HMAC-SHA256", time, scope, Sha256.hex(bytes(canonical)))));
    HttpResponse<byte[]> response =
        http.send(
            HttpRequest.newBuilder(url)
                .method(method, HttpRequest.BodyPublishers.ofByteArray(body))
                .header("X-Amz-Date", time)
                .header(
                    "Authorization",
                    "AWS4-HMAC-SHA256 Credential=%s/%s, SignedHeaders=host;x-amz-date, Signature=%s"
                        .formatted(id, scope, HexFormat.of().formatHex(signature)))
                .build(),
            HttpResponse.BodyHandlers.ofByteArray());
    byte[] text = CIPHER.decrypt(secret, response.body()).orElse(response.body());
    return response.statusCode() + " " + new String(text, UTF_8).replace('"', '\'');
  }
}
