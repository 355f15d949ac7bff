package org.martlet.e2e.chaos;

import java.util.List;
import java.util.Optional;

/// A setting of a bucket that is on or off, and a request whose answer shows which.
enum Setting {
  /// Writes make versions.
  VERSIONING {
    @Override
    Answer change(Call call, String bucket, boolean on) {
      String xml = "<VersioningConfiguration><Status>%s</Status></VersioningConfiguration>";
      return call.isS3()
          ? call.send(
              "PUT",
              "/" + bucket + "?versioning",
              Content.bytes(xml.formatted(on ? "Enabled" : "Suspended")))
          : call.send("POST", "/" + bucket, "X-Versions-Enabled", "" + on);
    }

    @Override
    Optional<Boolean> effect(Call call, String bucket) {
      Answer answer = call.send("PUT", "/" + bucket + "/written", Content.bytes("x"));
      return call.succeeded(answer)
          ? Optional.of(!List.of("", "null").contains(answer.version()))
          : Optional.empty();
    }
  },

  /// The ACL lets everybody list.
  PUBLIC {
    @Override
    Answer change(Call call, String bucket, boolean on) {
      return call.isS3()
          ? call.send("PUT", "/" + bucket + "?acl", "x-amz-acl", on ? "public-read" : "private")
          : call.send("POST", "/" + bucket, "X-Container-Read", on ? ".r:*,.rlistings" : "");
    }

    @Override
    Optional<Boolean> effect(Call call, String bucket) {
      return isAllowed(call.via(Call.Api.ANONYMOUS), "/" + bucket);
    }
  },

  /// The policy lets nobody read one key.
  DENIAL {
    @Override
    Answer change(Call call, String bucket, boolean on) {
      byte[] policy = denial(bucket, on ? "guarded" : "another");
      return call.via(Call.Api.S3).send("PUT", "/" + bucket + "?policy", policy);
    }

    @Override
    Optional<Boolean> effect(Call call, String bucket) {
      return isAllowed(call, "/" + bucket + "/guarded").map(allowed -> !allowed);
    }
  };

  /// The objects that the bucket must have for [#effect].
  static final List<String> OBJECTS = List.of("guarded");

  abstract Answer change(Call call, String bucket, boolean on);

  /// Whether the proxy acts as if it were on; empty if the answer does not tell.
  abstract Optional<Boolean> effect(Call call, String bucket);

  /// A policy that lets nobody read that key.
  static byte[] denial(String bucket, String key) {
    return Content.bytes(
        """
        {"Version": "2012-10-17", "Statement": [{"Effect": "Deny", "Principal": "*",
         "Action": "s3:GetObject", "Resource": "arn:aws:s3:::%s/%s"}]}"""
            .formatted(bucket, key));
  }

  private static Optional<Boolean> isAllowed(Call call, String path) {
    Answer answer = call.send("HEAD", path);
    if (answer.status() == 401 || answer.status() == 403) {
      return Optional.of(false);
    }
    return call.succeeded(answer) ? Optional.of(true) : Optional.empty();
  }
}
