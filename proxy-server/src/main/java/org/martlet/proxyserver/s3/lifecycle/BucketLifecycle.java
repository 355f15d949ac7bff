package org.martlet.proxyserver.s3.lifecycle;

import com.google.common.base.Strings;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.lifecycle.Rule;
import org.martlet.common.lifecycle.Rules;
import org.martlet.common.lifecycle.Transition;
import org.martlet.common.lifecycle.Transitions;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.version.VersioningSetting;
import org.martlet.storageservice.classes.StorageClasses;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.policy.Action;

/// Reads and changes a bucket's lifecycle configuration.
///
/// - Errors: an [S3Exception], or a `Failure` of the service.
/// - Threads: any; blocks.
public final class BucketLifecycle {
  /// From which size on objects move to other storage classes, unless a rule has sizes.
  private static final String LEAST = "x-amz-transition-default-minimum-object-size";

  private static final String USUAL_LEAST = "all_storage_classes_128K";
  private static final String LEAST_BY_CLASS = "varies_by_storage_class";

  private final Containers containers;
  private final StorageClasses classes;

  public BucketLifecycle(Containers containers, StorageClasses classes) {
    this.classes = classes;
    this.containers = containers;
  }

  /// GetBucketLifecycleConfiguration.
  public Response read(Caller caller, ObjectPath bucket) throws InterruptedException {
    Rules rules =
        Rules.parse(
            Strings.nullToEmpty(
                containers.fresh(caller, bucket).header(ListingAttributes.LIFECYCLE)));
    if (rules.isEmpty()) {
      throw new S3Exception(ErrorCode.NO_SUCH_LIFECYCLE_CONFIGURATION)
          .with("BucketName", String.valueOf(bucket.container()));
    }
    return new Response(
        200,
        Headers.of("Content-Type", "application/xml", LEAST, least(rules)),
        Body.of(RuleWriter.write(rules)));
  }

  /// PutBucketLifecycleConfiguration.
  ///
  /// @param request header fields
  public Response replace(Caller caller, ObjectPath bucket, Headers request, byte[] document)
      throws InterruptedException {
    Rules rules = rules(request, document);
    ContainerInfo info = containers.fresh(caller, bucket);
    VersioningSetting.mustHaveNoArchive(info);
    // Who may change the bucket's policy needs no way round it.
    boolean isOwner = caller.may(Effect.of(Action.PUT_BUCKET_POLICY, bucket), info);
    for (Rule rule : rules.all()) {
      if (!isOwner && rule.enabled() && rule.versions().isPresent()) {
        String prefix = rule.filter().prefix().orElse("");
        caller.must(Effect.onEach(Action.DELETE_OBJECT_VERSION, bucket, prefix), info);
      }
      if (!rule.transitions().equals(Transitions.NONE)) {
        mustBePossible(bucket, rule);
      }
    }
    containers.update(
        caller,
        bucket,
        Headers.of(
            ListingAttributes.LIFECYCLE, rules.stored(), ListingAttributes.LIFECYCLE_PAUSED, ""));
    return Response.empty(200, Headers.of(LEAST, least(rules)));
  }

  /// Returns if the bucket can use each storage class of the rule, even of a disabled one.
  private void mustBePossible(ObjectPath bucket, Rule rule) {
    for (Transition transition : rule.transitions().all()) {
      String name = transition.storageClass();
      if (classes.admit(bucket, name).isEmpty()) {
        throw new S3Exception(ErrorCode.NOT_IMPLEMENTED, classes.noTransition(name));
      }
    }
  }

  private static String least(Rules rules) {
    return rules.all().getFirst().transitions().archivesSmall() ? LEAST_BY_CLASS : USUAL_LEAST;
  }

  /// Checks a configuration as if it were to be stored, in a cluster that has its storage classes.
  ///
  /// @param request header fields
  public static Rules rules(Headers request, byte[] document) {
    String least = request.getOr(LEAST, USUAL_LEAST);
    if (!least.equals(USUAL_LEAST) && !least.equals(LEAST_BY_CLASS)) {
      throw S3Errors.invalidArgument(
          LEAST, least, LEAST + " must be " + USUAL_LEAST + " or " + LEAST_BY_CLASS + ".");
    }
    String stored = RuleReader.read(document, least.equals(LEAST_BY_CLASS)).stored();
    if (stored.length() > Rules.MAX_BYTES) {
      throw new S3Exception(
          ErrorCode.INVALID_REQUEST,
          "The lifecycle rules take "
              + stored.length()
              + " bytes as they are stored; "
              + Rules.MAX_BYTES
              + " are possible. Use fewer rules, or shorter names and prefixes.");
    }
    return Rules.parse(stored);
  }

  /// Checks a configuration, and gives it the form in which it would be read back.
  public static byte[] asShown(byte[] document) {
    return RuleWriter.write(rules(new Headers(), document));
  }

  /// DeleteBucketLifecycle.
  public Response remove(Caller caller, ObjectPath bucket) throws InterruptedException {
    containers.update(
        caller,
        bucket,
        Headers.of(ListingAttributes.LIFECYCLE, "", ListingAttributes.LIFECYCLE_PAUSED, ""));
    return Response.empty(204);
  }
}
