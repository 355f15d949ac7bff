package org.martlet.proxyserver.minio;

import java.util.List;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Response;
import org.martlet.proxyserver.auth.manage.Manager;
import org.martlet.proxyserver.front.ApiCode;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.minio.cipher.CipherSuite;
import org.martlet.proxyserver.minio.cipher.MessageCipher;
import org.martlet.proxyserver.s3.sign.Credential;
import tools.jackson.databind.JsonNode;

/// A request whose signature is valid, and whose sender may use its route.
///
/// - Errors: an [ApiException] for a wrong parameter or body.
final class MinioCall {
  /// MinIO's lists have no pages.
  static final int MAX_LISTED = 10_000;

  static final int PAGE = 1000;

  private final RequestContext request;
  private final Manager manager;
  private final Credential signer;
  private final byte[] body;
  private final MessageCipher cipher;
  private final QueryString query;

  MinioCall(
      RequestContext request,
      Manager manager,
      Credential signer,
      byte[] body,
      MessageCipher cipher) {
    this.request = request;
    this.manager = manager;
    this.signer = signer;
    this.body = body;
    this.cipher = cipher;
    this.query = QueryString.parse(request.received().rawQuery());
  }

  RequestContext request() {
    return request;
  }

  Manager manager() {
    return manager;
  }

  String keyId() {
    return signer.accessKeyId();
  }

  String storageAccount() {
    return signer.account();
  }

  String parameter(String name) {
    List<String> values = parameters(name);
    if (values.size() != 1) {
      throw ApiException.badRequest("The request needs the parameter " + name + ", once.");
    }
    return values.getFirst();
  }

  /// Those values that are not empty.
  List<String> parameters(String name) {
    return query.all(name).stream().filter(value -> !value.isEmpty()).distinct().toList();
  }

  boolean flag(String name) {
    return switch (query.getOr(name, "false")) {
      case "true" -> true;
      case "false" -> false;
      default -> throw ApiException.badRequest(name + " must be true or false.");
    };
  }

  static boolean isDisabled(String status) {
    return switch (status) {
      case "disabled", "off" -> true;
      case "enabled", "on" -> false;
      default -> throw ApiException.badRequest("The status must be enabled or disabled.");
    };
  }

  static void mustFit(long entries, String command) {
    if (entries > MAX_LISTED) {
      throw new ApiException(
          ApiCode.LIMIT_EXCEEDED,
          "mc gets lists of up to " + MAX_LISTED + " entries: use " + command + ".");
    }
  }

  JsonNode document() {
    return MinioJson.object(body);
  }

  <T> T message(Class<T> type) {
    return MinioJson.read(body, type);
  }

  <T> T decrypted(Class<T> type) throws InterruptedException {
    return MinioJson.read(
        cipher
            .decrypt(signer.secret(), body)
            .orElseThrow(
                () ->
                    ApiException.badRequest(
                        "The body must be encrypted with the secret key that signs the request.")),
        type);
  }

  Response encrypted(Object message) throws InterruptedException {
    return new Response(
        200,
        Headers.of("Content-Type", "application/octet-stream", "Cache-Control", "no-store"),
        Body.of(
            cipher.encrypt(
                CipherSuite.ARGON2ID_AES_GCM, signer.secret(), MinioJson.bytes(message))));
  }

  static Response done(int status) {
    return new Response(status, new Headers(), Body.empty());
  }
}
