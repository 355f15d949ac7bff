package org.martlet.proxyserver.s3.settings;

import static org.martlet.proxyserver.s3.xml.XmlShape.leaf;
import static org.martlet.proxyserver.s3.xml.XmlShape.parent;
import static org.martlet.proxyserver.s3.xml.XmlShape.unsupported;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.xml.XmlElement;
import org.martlet.proxyserver.s3.xml.XmlReader;
import org.martlet.proxyserver.s3.xml.XmlShape;
import org.martlet.proxyserver.s3.xml.XmlWriter;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Containers;

/// Reads and changes which pages a bucket shows as a website: `?website`. Swift's API has the same
/// settings, and serves the website at its URLs.
///
/// - Rights: the caller of this class checks them.
/// - Errors: an [S3Exception], or a `Failure` of the service.
/// - Threads: any; blocks.
public final class WebsiteSetting {
  private static final String ROOT = "WebsiteConfiguration";
  private static final String INDEX = "IndexDocument";
  private static final String ERROR = "ErrorDocument";
  private static final String SUFFIX = "Suffix";
  private static final String KEY = "Key";
  private static final String NO_REDIRECTS = "websites cannot redirect";
  private static final XmlShape SHAPE =
      parent(
          ROOT,
          parent(INDEX, leaf(SUFFIX)),
          parent(ERROR, leaf(KEY)),
          unsupported("RedirectAllRequestsTo", NO_REDIRECTS),
          unsupported("RoutingRules", NO_REDIRECTS));

  private static final String INDEX_FIELD = "X-Container-Meta-Web-Index";
  private static final String ERRORS_FIELD = "X-Container-Meta-Web-Error";

  private final Containers containers;

  public WebsiteSetting(Containers containers) {
    this.containers = containers;
  }

  /// GetBucketWebsite.
  public Response read(Caller caller, ObjectPath bucket) throws InterruptedException {
    ContainerInfo info = containers.fresh(caller, bucket);
    String index =
        Optional.ofNullable(info.header(INDEX_FIELD))
            .orElseThrow(() -> Settings.missing(ErrorCode.NO_SUCH_WEBSITE_CONFIGURATION, bucket));
    XmlWriter out = XmlWriter.answer(ROOT);
    out.start(INDEX).element(SUFFIX, text(index)).end();
    String error = info.header(ListingAttributes.ERROR_PAGE);
    if (error != null) {
      out.start(ERROR).element(KEY, text(error)).end();
    }
    return out.response();
  }

  /// PutBucketWebsite.
  public Response put(Caller caller, ObjectPath bucket, byte[] document)
      throws InterruptedException {
    XmlElement wanted = new XmlReader().read(document, SHAPE);
    String index = wanted.child(INDEX).flatMap(part -> part.textOf(SUFFIX)).orElse("");
    if (index.isEmpty() || index.contains("/")) {
      throw S3Errors.invalidArgument(
          SUFFIX, index, "The IndexDocument Suffix must be a name without slashes.");
    }
    String error = wanted.child(ERROR).flatMap(part -> part.textOf(KEY)).orElse("");
    containers.update(caller, bucket, fields(index, error));
    return Response.empty(200);
  }

  /// DeleteBucketWebsite.
  public Response delete(Caller caller, ObjectPath bucket) throws InterruptedException {
    containers.update(caller, bucket, fields("", ""));
    return Response.empty(204);
  }

  private static Headers fields(String index, String error) {
    Headers fields = Headers.of(ERRORS_FIELD, "");
    set(fields, INDEX_FIELD, SUFFIX, index);
    set(fields, ListingAttributes.ERROR_PAGE, KEY, error);
    return fields;
  }

  /// @param element where the client named the page
  private static void set(Headers fields, String field, String element, String page) {
    try {
      fields.set(
          field, new String(page.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1));
    } catch (IllegalArgumentException e) {
      throw S3Errors.invalidArgument(element, page, "The name of a page has a line break.");
    }
  }

  private static String text(String bytes) {
    return new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
  }
}
