package org.martlet.launcher.store.steps;

import com.google.common.hash.Hashing;
import com.google.common.primitives.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.martlet.launcher.store.model.Name;
import org.martlet.launcher.store.world.Call;
import org.martlet.launcher.store.world.Client;

/// Uploads whose body lies in a form or in an archive.
final class Envelopes {
  static final String FORM_KEY = "the-key-of-forms";

  private Envelopes() {}

  static Call archive(Name name, byte[] body) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes)) {
      TarArchiveEntry entry = new TarArchiveEntry(name.key);
      entry.setSize(body.length);
      tar.putArchiveEntry(entry);
      tar.write(body);
      tar.closeArchiveEntry();
    }
    return Call.swift("PUT", "/" + name.bucket.name + "?extract-archive=tar")
        .body(bytes.toByteArray());
  }

  /// S3's POST Object.
  static Call postObject(Client client, Name name, byte[] body) {
    String policy =
        Base64.getEncoder()
            .encodeToString(
                bytes(
                    "{\"expiration\": \"2200-01-01T00:00:00Z\", \"conditions\": [{\"bucket\": \"%s\"}, {\"key\": \"%s\"}]}"
                        .formatted(name.bucket.name, name.key)));
    String signature =
        Base64.getEncoder()
            .encodeToString(
                Hashing.hmacSha1(bytes(client.key.secret())).hashBytes(bytes(policy)).asBytes());
    return form(
        "/" + name.bucket.name,
        Map.of(
            "key",
            name.key,
            "AWSAccessKeyId",
            client.key.id(),
            "policy",
            policy,
            "signature",
            signature),
        name.key,
        body);
  }

  /// Swift's FormPost.
  static Call formPost(Name name, byte[] body) {
    String path = Call.ACCOUNT + "/" + name.bucket.name + "/";
    String signature =
        Hashing.hmacSha256(bytes(FORM_KEY))
            .hashBytes(bytes(path + "\n\n99999999\n1\n9000000000"))
            .toString();
    return form(
        path,
        Map.of(
            "max_file_size",
            "99999999",
            "max_file_count",
            "1",
            "expires",
            "9000000000",
            "signature",
            signature),
        name.key,
        body);
  }

  private static Call form(String target, Map<String, String> fields, String file, byte[] body) {
    StringBuilder head = new StringBuilder();
    String part = "--edge\r\nContent-Disposition: form-data; name=\"%s\"%s\r\n\r\n";
    fields.forEach((name, value) -> head.append(part.formatted(name, "") + value + "\r\n"));
    head.append(part.formatted("file", "; filename=\"" + file + "\""));
    return Call.of(Call.Api.UNSIGNED, "POST", target)
        .with("Content-Type", "multipart/form-data; boundary=edge")
        .body(Bytes.concat(bytes(head.toString()), body, bytes("\r\n--edge--\r\n")));
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
