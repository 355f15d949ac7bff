package org.martlet.proxyserver.swift.access;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import org.martlet.common.http.Body;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.FormPart;
import org.martlet.proxyserver.front.FormProblem;
import org.martlet.proxyserver.front.MultipartReader;
import org.martlet.proxyserver.front.RequestContext;

/// Swift's form POST: stores files that a browser uploads with a web page's form, if an owner of
/// the account has signed the form. The request is a `POST` of `multipart/form-data` to
/// `/v1/<account>/<container>/<prefix>`.
///
/// - Source: Swift's documentation of its formpost.
public final class FormPost implements Filter {
  private static final Set<String> VERSIONS = Set.of("v1", "v1.0");

  private final List<SignatureDigest> digests;
  private final TempUrlKeys keys;
  private final Executor executor;

  /// @param digests the digests that signatures may use
  /// @param executor runs tasks that block
  public FormPost(List<SignatureDigest> digests, TempUrlKeys keys, Executor executor) {
    this.digests = List.copyOf(digests);
    this.keys = keys;
    this.executor = executor;
  }

  /// The section of `/info`.
  public static Map<String, Object> info(List<SignatureDigest> digests) {
    return TempUrlConfig.info(digests);
  }

  @Override
  public Response handle(RequestContext request, Next next)
      throws IOException, InterruptedException {
    String boundary = boundary(request);
    if (boundary.isEmpty()) {
      return next.handle(request);
    }
    try {
      return upload(request, next, boundary).run();
    } catch (FormProblem problem) {
      String text = "FormPost: " + problem.text();
      request.audit().because(text);
      return problem.isUnauthorized()
          ? TempUrls.unauthorized(text)
          : text(400, new Headers(), text);
    }
  }

  /// The boundary of a form; empty if the request is no form. Without a boundary, the content type
  /// is that of an object.
  private static String boundary(RequestContext request) {
    String type = request.headers().getOr("Content-Type", "");
    String kind = type.split(";", 2)[0].strip();
    return request.method().equals("POST") && FieldName.lower(kind).equals("multipart/form-data")
        ? FormPart.parameters(type).getOrDefault("boundary", "")
        : "";
  }

  private FormPostUpload upload(RequestContext request, Next next, String boundary)
      throws FormProblem {
    String path =
        PercentCoding.decodeName(request.rawPath())
            .orElseThrow(() -> FormProblem.unauthorized("Invalid Signature"));
    String[] parts = path.split("/", 5);
    ObjectPath container = container(parts);
    return new FormPostUpload(
        request,
        next,
        new MultipartReader(request.heldBody().stream(), boundary),
        new Form(path, container, keys, digests),
        parts.length == 4 ? path + "/" : path,
        executor);
  }

  private static ObjectPath container(String[] parts) throws FormProblem {
    boolean named =
        parts.length >= 4
            && parts[0].isEmpty()
            && VERSIONS.contains(parts[1])
            && !parts[2].isEmpty()
            && !parts[3].isEmpty();
    if (!named) {
      throw FormProblem.unauthorized("Invalid Signature");
    }
    return ObjectPath.container(parts[2], parts[3]);
  }

  static Response text(int status, Headers headers, String text) {
    return new Response(
        status,
        headers.copy().set("Content-Type", "text/plain"),
        Body.of(text.getBytes(StandardCharsets.UTF_8)));
  }
}
