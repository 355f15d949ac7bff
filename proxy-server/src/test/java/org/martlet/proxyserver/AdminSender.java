package org.martlet.proxyserver;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Joiner;
import com.google.common.base.Strings;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.martlet.common.model.Macs;
import org.martlet.common.model.Sha256;
import org.martlet.proxyserver.minio.cipher.CipherSuite;
import org.martlet.proxyserver.minio.cipher.MessageCipher;

/// Sends requests to the three APIs that administer, with a key or a token.
///
/// @param id empty if only the token is sent
/// @param token with a key, the session token of a temporary one
record AdminSender(ProxyFixture proxy, String id, String secret, String token) {
  private static final MessageCipher CIPHER = new MessageCipher(CipherSuite::key, new Random(1));

  /// @param line `API METHOD TARGET [BODY]`, with the query in order and single quotes in JSON. The
  ///     API is `martlet`, `iam`, `sts`, `s3`, `mc`, or `mc*` to encrypt the body
  HttpResponse<String> send(HttpClient http, String line) throws Exception {
    String[] words = (line + " ").split(" ", 4);
    String api = words[0];
    byte[] plain = words[3].strip().replace('\'', '"').getBytes(UTF_8);
    byte[] body =
        api.equals("mc*") ? CIPHER.encrypt(CipherSuite.PBKDF2_AES_GCM, secret, plain) : plain;
    String root =
        switch (api) {
          case "martlet" -> "/api/v1/";
          case "mc", "mc*" -> "/minio/admin/v3/";
          default -> "";
        };
    URI url = URI.create("http://127.0.0.1:" + proxy.port() + root + words[2].replace(":", "%3A"));
    HttpRequest.Builder request =
        HttpRequest.newBuilder(url).method(words[1], HttpRequest.BodyPublishers.ofByteArray(body));
    if (api.equals("s3")) {
      request.header("X-Amz-Content-Sha256", Sha256.hex(body));
    } else if (root.isEmpty()) {
      request.header("Content-Type", "application/x-www-form-urlencoded");
    }
    (id.isEmpty()
            ? Map.of("X-Auth-Token", token)
            : signature(api.startsWith("mc") ? "s3" : api, words[1], url, body))
        .forEach(request::header);
    return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  private Map<String, String> signature(String service, String method, URI url, byte[] body) {
    String time = Instant.now().toString().replaceAll("[-:]|\\.\\d+", "");
    Map<String, String> headers =
        new TreeMap<>(Map.of("host", url.getAuthority(), "x-amz-date", time));
    if (!token.isEmpty()) {
      headers.put("x-amz-security-token", token);
    }
    String names = String.join(";", headers.keySet());
    String canonical =
        String.join(
            "\n",
            method,
            url.getRawPath(),
            Strings.nullToEmpty(url.getRawQuery()),
            Joiner.on('\n').withKeyValueSeparator(':').join(headers),
            "",
            names,
            Sha256.hex(body));
    String scope =
        time.substring(0, 8)
            + (service.equals("s3") ? "//" : "/us-east-1/")
            + service
            + "/aws4_request";
    byte[] key = ("AWS4" + secret).getBytes(UTF_8);
    for (String part : scope.split("/")) {
      key = Macs.sha256(key, part.getBytes(UTF_8));
    }
    String signed =
        String.join("\n", "AWS4-HMAC-SHA256", time, scope, Sha256.hex(canonical.getBytes(UTF_8)));
    headers.remove("host");
    headers.put(
        "Authorization",
        "AWS4-HMAC-SHA256 Credential=%s/%s, SignedHeaders=%s, Signature=%s"
            .formatted(
                id,
                scope,
                names,
                HexFormat.of().formatHex(Macs.sha256(key, signed.getBytes(UTF_8)))));
    return headers;
  }
}
