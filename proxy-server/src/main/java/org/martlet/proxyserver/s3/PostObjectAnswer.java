package org.martlet.proxyserver.s3;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.Response;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.sign.FormFields;
import org.martlet.proxyserver.s3.sign.SignedForm;
import org.martlet.proxyserver.s3.xml.XmlWriter;

/// The answer to POST Object that a web page wants for its browser.
///
/// @param redirect where the browser goes next; only a signed form may set it
/// @param status 200, 201 with a document, or 204
record PostObjectAnswer(Optional<URI> redirect, int status) {
  /// @throws S3Exception before anything is stored
  static PostObjectAnswer of(SignedForm form) {
    FormFields fields = form.fields();
    Optional<URI> redirect =
        fields
            .get("success_action_redirect")
            .or(() -> fields.get("redirect"))
            .filter(text -> !text.isEmpty())
            .map(PostObjectAnswer::url);
    if (redirect.isPresent() && form.who().isEmpty()) {
      throw new S3Exception(
          ErrorCode.ACCESS_DENIED, "Only a form with a POST policy may redirect.");
    }
    int status =
        switch (fields.get("success_action_status").orElse("").strip()) {
          case "200" -> 200;
          case "201" -> 201;
          default -> 204;
        };
    return new PostObjectAnswer(redirect, status);
  }

  private static URI url(String text) {
    try {
      URI url = new URI(text.strip());
      boolean isOfWeb =
          "http".equalsIgnoreCase(url.getScheme()) || "https".equalsIgnoreCase(url.getScheme());
      if (isOfWeb && url.getHost() != null) {
        return url;
      }
    } catch (URISyntaxException e) {
      // The exception below reports it.
    }
    throw S3Errors.invalidArgument(
        "success_action_redirect", text, "The redirect URL must begin with http:// or https://.");
  }

  /// @param stored the answer to the PutObject
  /// @param service its URL, as the browser knows it
  Response of(Response stored, String service, String bucket, String key) {
    Headers headers = stored.headers();
    String etag = headers.getOr("ETag", "");
    if (redirect.isPresent()) {
      return Response.empty(
          303, headers.set("Location", target(redirect.get(), bucket, key, etag)));
    }
    String location = service + PercentCoding.encodePath("/" + bucket + "/" + key);
    headers.set("Location", location);
    if (status != 201) {
      return Response.empty(status, headers);
    }
    return XmlWriter.answer("PostResponse")
        .element("Location", location)
        .element("Bucket", bucket)
        .element("Key", key)
        .element("ETag", etag)
        .response(201, headers);
  }

  private static String target(URI url, String bucket, String key, String etag) {
    String text = url.toASCIIString();
    int fragment = text.indexOf('#');
    String base = fragment < 0 ? text : text.substring(0, fragment);
    return base
        + (base.indexOf('?') < 0 ? "?" : "&")
        + "bucket="
        + PercentCoding.encode(bucket)
        + "&key="
        + PercentCoding.encode(key)
        + "&etag="
        + PercentCoding.encode(etag)
        + (fragment < 0 ? "" : text.substring(fragment));
  }
}
