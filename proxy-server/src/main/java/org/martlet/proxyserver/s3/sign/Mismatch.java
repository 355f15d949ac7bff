package org.martlet.proxyserver.s3.sign;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Pattern;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;

/// Shows a client with a wrong signature the text that the server signed, to compare with its own.
final class Mismatch {
  /// Longer texts are cut.
  private static final int MAX_SHOWN = 16_384;

  /// A key of SSE-C, in a header or in the query. Programs write errors to their logs.
  private static final Pattern CUSTOMER_KEY =
      Pattern.compile("(?i)(server-side-encryption-customer-key[:=])[^&\n]*");

  static final String HIDDEN = "(hidden)";

  private Mismatch() {}

  /// Hides the signed text of an error, if it shows one.
  static S3Exception withoutText(S3Exception problem) {
    return problem.code() == ErrorCode.SIGNATURE_DOES_NOT_MATCH
        ? problem.with("StringToSign", HIDDEN).with("StringToSignBytes", bytes(HIDDEN))
        : problem;
  }

  /// With the usual message.
  static S3Exception of(String accessKeyId, String stringToSign, String signature) {
    return of(ErrorCode.SIGNATURE_DOES_NOT_MATCH.message(), accessKeyId, stringToSign, signature);
  }

  static S3Exception of(String message, String accessKeyId, String stringToSign, String signature) {
    return new S3Exception(ErrorCode.SIGNATURE_DOES_NOT_MATCH, message)
        .with("AWSAccessKeyId", accessKeyId)
        .with("StringToSign", Wire.text(shown(stringToSign)))
        .with("SignatureProvided", signature)
        .with("StringToSignBytes", bytes(stringToSign));
  }

  static S3Exception of(
      String message,
      String accessKeyId,
      String stringToSign,
      String signature,
      String canonicalRequest) {
    return of(message, accessKeyId, stringToSign, signature)
        .with("CanonicalRequest", Wire.text(shown(canonicalRequest)))
        .with("CanonicalRequestBytes", bytes(canonicalRequest));
  }

  private static String bytes(String text) {
    return HexFormat.ofDelimiter(" ").formatHex(shown(text).getBytes(StandardCharsets.ISO_8859_1));
  }

  private static String shown(String text) {
    String cut = text.substring(0, Math.min(text.length(), MAX_SHOWN));
    return CUSTOMER_KEY.matcher(cut).replaceAll("$1" + HIDDEN);
  }
}
