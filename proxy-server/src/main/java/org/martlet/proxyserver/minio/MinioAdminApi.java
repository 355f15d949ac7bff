package org.martlet.proxyserver.minio;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.control.api.ClusterFacts;
import org.martlet.proxyserver.admin.AdminErrors;
import org.martlet.proxyserver.auth.manage.Administration;
import org.martlet.proxyserver.auth.manage.Manager;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.JsonApi;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.minio.cipher.CipherSuite;
import org.martlet.proxyserver.minio.cipher.MessageCipher;
import org.martlet.proxyserver.s3.AuditedErrors;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.sign.Credential;
import org.martlet.proxyserver.s3.sign.Signatures;
import org.martlet.proxyserver.usage.QuotaService;
import org.martlet.proxyserver.usage.UsageService;
import org.martlet.storageservice.container.Failure;

/// Answers below `/minio/admin/`: it checks the signature, then the sender's right to the route,
/// and only then lets the route decrypt anything.
///
/// - Bounds: a body has 64 KiB.
/// - Threads: any; blocks.
public final class MinioAdminApi implements Filter.Next {
  private static final Pattern PREFIX = Pattern.compile("/minio/admin/v[0-9]/");
  private static final String VERSION_3 = "/minio/admin/v3/";

  private final Signatures signatures;
  private final Administration admin;
  private final Runnable wrongKeys;
  private final RandomGenerator random;
  private final Map<String, MinioRoute> routes;
  private final DerivationQueue derivations = new DerivationQueue(CipherSuite::key);

  /// @param wrongKeys hears of each refused signature
  /// @param random must not be guessed
  public MinioAdminApi(
      Signatures signatures,
      Administration admin,
      QuotaService quotas,
      UsageService usage,
      ClusterFacts cluster,
      Runnable wrongKeys,
      RandomGenerator random) {
    this.signatures = signatures;
    this.admin = admin;
    this.wrongKeys = wrongKeys;
    this.random = random;
    this.routes =
        Stream.of(
                new UserRoutes(admin).routes(),
                new GroupRoutes(admin.groups()).routes(),
                new PolicyRoutes(admin.policies()).routes(),
                new AttachmentRoutes(admin).routes(),
                new ServiceAccountRoutes(admin).routes(),
                new QuotaRoutes(quotas).routes(),
                new ServerRoutes(usage, cluster).routes())
            .flatMap(List::stream)
            .collect(Collectors.toUnmodifiableMap(MinioRoute::line, route -> route));
  }

  /// Most of its clients sign with an empty region. That tells their requests from those for a
  /// bucket named `minio`. With another region, such a bucket comes first.
  ///
  /// @param hasBucket whether an account has one; may block
  public static boolean takes(Request request, BooleanSupplier hasBucket) {
    if (!request.rawPath().startsWith("/minio/admin/")
        || !PREFIX.matcher(request.rawPath()).lookingAt()) {
      return false;
    }
    String signature = request.headers().getOr("Authorization", "");
    return signature.contains("//s3/aws4_request")
        || (signature.contains("/s3/aws4_request")
            && request.headers().getOr("User-Agent", "").startsWith("MinIO")
            && !hasBucket.getAsBoolean());
  }

  /// An error in MinIO's form.
  public static Response error(RequestContext request, ApiException problem) {
    return MinioException.of(problem).response(request);
  }

  @Override
  public Response handle(RequestContext request) throws IOException, InterruptedException {
    try {
      return answer(request);
    } catch (S3Exception problem) {
      AuditedErrors.note(problem, request);
      if (problem.code().status() == 403) {
        wrongKeys.run();
      }
      return new MinioException(problem.code().status(), problem.code().text(), problem.text())
          .response(request);
    } catch (MinioException problem) {
      request.audit().because(problem.code());
      return problem.response(request);
    } catch (Failure failure) {
      throw AdminErrors.of(failure);
    }
  }

  private Response answer(RequestContext request) throws IOException, InterruptedException {
    byte[] body = JsonApi.bytes(request);
    Credential signer = signatures.verifyAdminCall("s3", request.received(), body, request.start());
    if (!request.rawPath().startsWith(VERSION_3)) {
      throw new MinioException(
          426,
          "XMinioAdminVersionMismatch",
          "This is Martlet, which has version 3 of MinIO's API.");
    }
    String name = request.rawPath().substring(VERSION_3.length());
    MinioRoute route = routes.get(request.method() + " " + name);
    if (route == null) {
      throw MissingRoutes.refusal(name);
    }
    request.audit().calls("minio:" + name);
    Manager manager = admin.signedBy(request, signer);
    mustAdmit(request, manager, route);
    MessageCipher cipher = new MessageCipher(derivations.of(manager.account()), random);
    return route.handler().answer(new MinioCall(request, manager, signer, body, cipher));
  }

  /// Spares the decryption of what [Administration] would refuse.
  private void mustAdmit(RequestContext request, Manager manager, MinioRoute route) {
    if (route.audience() == MinioRoute.Audience.USERS) {
      return;
    }
    if (request.method().equals("GET")) {
      admin.rights().mustRead(manager, manager.account());
    } else {
      admin.rights().mustOwn(manager, manager.account());
    }
  }
}
