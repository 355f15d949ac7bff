package org.martlet.e2e.chaos;

import com.google.common.collect.ObjectArrays;
import org.martlet.common.runtime.Waiting;

/// Mixes encrypted objects with the others.
final class Encrypting {
  private static final String SETTING =
      "<ServerSideEncryptionConfiguration><Rule><ApplyServerSideEncryptionByDefault>"
          + "<SSEAlgorithm>AES256</SSEAlgorithm>"
          + "</ApplyServerSideEncryptionByDefault></Rule></ServerSideEncryptionConfiguration>";

  private Encrypting() {}

  /// Lets a bucket encrypt all new objects.
  static void byDefault(Gateway gateway, String bucket) {
    byte[] body = Content.bytes(SETTING);
    Waiting.await(
        "encryption of " + bucket,
        () -> gateway.s3().send("PUT", "/" + bucket + "?encryption", body).statusCode() == 200);
  }

  /// The headers of a write. Two of three writes of the S3 API ask for encryption.
  static String[] often(Call call, String... headers) {
    String[] asking = {"x-amz-server-side-encryption", "AES256"};
    return call.recording().encrypts() && call.isS3() && call.number() % 3 != 0
        ? ObjectArrays.concat(headers, asking, String.class)
        : headers;
  }
}
