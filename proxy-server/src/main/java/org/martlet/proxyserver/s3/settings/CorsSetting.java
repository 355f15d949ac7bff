package org.martlet.proxyserver.s3.settings;

import static org.martlet.proxyserver.s3.xml.XmlShape.leaf;
import static org.martlet.proxyserver.s3.xml.XmlShape.parent;

import java.util.List;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.xml.XmlElement;
import org.martlet.proxyserver.s3.xml.XmlReader;
import org.martlet.proxyserver.s3.xml.XmlShape;
import org.martlet.proxyserver.s3.xml.XmlWriter;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.CorsRule;

/// Reads and changes which web pages may use a bucket: `?cors`.
///
/// - Rights: the caller of this class checks them.
/// - Errors: an [S3Exception], or a `Failure` of the service.
/// - Threads: any; blocks.
public final class CorsSetting {
  private static final String ROOT = "CORSConfiguration";
  private static final String RULE = "CORSRule";
  private static final String ORIGIN = "AllowedOrigin";
  private static final String METHOD = "AllowedMethod";
  private static final String HEADER = "AllowedHeader";
  private static final String EXPOSED = "ExposeHeader";
  private static final String MAX_AGE = "MaxAgeSeconds";
  private static final int MAX_RULES = 100;

  private static final XmlShape SHAPE =
      parent(
          ROOT,
          parent(
                  RULE,
                  leaf("ID"),
                  leaf(ORIGIN).repeated(),
                  leaf(METHOD).repeated(),
                  leaf(HEADER).repeated(),
                  leaf(EXPOSED).repeated(),
                  leaf(MAX_AGE))
              .repeated());

  private final Containers containers;

  public CorsSetting(Containers containers) {
    this.containers = containers;
  }

  /// GetBucketCors. Settings made through Swift's API appear as a rule.
  public Response read(Caller caller, ObjectPath bucket) throws InterruptedException {
    List<CorsRule> rules = CorsRule.of(containers.fresh(caller, bucket));
    if (rules.isEmpty()) {
      throw Settings.missing(ErrorCode.NO_SUCH_CORS_CONFIGURATION, bucket);
    }
    return written(rules).response();
  }

  /// Checks a configuration, and gives it the form in which it would be read back.
  public static byte[] asShown(byte[] document) {
    return written(rules(document)).bytes();
  }

  private static XmlWriter written(List<CorsRule> rules) {
    XmlWriter out = XmlWriter.answer(ROOT);
    for (CorsRule rule : rules) {
      out.start(RULE);
      if (!rule.id().isEmpty()) {
        out.element("ID", rule.id());
      }
      rule.methods().forEach(method -> out.element(METHOD, method));
      rule.origins().forEach(origin -> out.element(ORIGIN, origin));
      rule.headers().forEach(name -> out.element(HEADER, name));
      if (!rule.maxAge().isEmpty()) {
        out.element(MAX_AGE, rule.maxAge());
      }
      rule.exposed().forEach(name -> out.element(EXPOSED, name));
      out.end();
    }
    return out;
  }

  /// PutBucketCors.
  public Response put(Caller caller, ObjectPath bucket, byte[] document)
      throws InterruptedException {
    containers.update(caller, bucket, CorsRule.fields(rules(document)));
    return Response.empty(200);
  }

  private static List<CorsRule> rules(byte[] document) {
    List<CorsRule> rules =
        new XmlReader().read(document, SHAPE).all(RULE).stream().map(CorsSetting::rule).toList();
    if (rules.isEmpty()) {
      throw malformed("There must be at least one rule.");
    }
    if (rules.size() > MAX_RULES) {
      throw new S3Exception(
          ErrorCode.INVALID_REQUEST,
          "The number of CORS rules should not exceed allowed limit of " + MAX_RULES + " rules.");
    }
    return rules;
  }

  private static CorsRule rule(XmlElement rule) {
    List<String> origins = rule.textsOf(ORIGIN);
    List<String> methods = rule.textsOf(METHOD);
    if (origins.isEmpty() || methods.isEmpty()) {
      throw malformed("A rule needs " + ORIGIN + " and " + METHOD + ".");
    }
    for (String method : methods) {
      if (!CorsRule.METHODS.contains(method)) {
        throw new S3Exception(
            ErrorCode.INVALID_REQUEST,
            "Found unsupported HTTP method in CORS config. Unsupported method is " + method);
      }
    }
    String maxAge = rule.textOf(MAX_AGE).orElse("");
    if (!maxAge.matches("[0-9]{0,9}")) {
      throw malformed(MAX_AGE + " must be a number.");
    }
    return new CorsRule(
        rule.textOf("ID").orElse(""),
        withOneStar(origins, ORIGIN),
        methods,
        withOneStar(rule.textsOf(HEADER), HEADER),
        rule.textsOf(EXPOSED),
        maxAge);
  }

  private static List<String> withOneStar(List<String> texts, String name) {
    for (String text : texts) {
      if (text.indexOf('*') != text.lastIndexOf('*')) {
        throw new S3Exception(
            ErrorCode.INVALID_REQUEST,
            name + " \"" + text + "\" can not have more than one wildcard.");
      }
    }
    return texts;
  }

  private static S3Exception malformed(String text) {
    return new S3Exception(ErrorCode.MALFORMED_XML, text);
  }

  /// DeleteBucketCors.
  public Response delete(Caller caller, ObjectPath bucket) throws InterruptedException {
    containers.update(caller, bucket, CorsRule.fields(List.of()));
    return Response.empty(204);
  }
}
