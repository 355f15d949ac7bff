package org.martlet.proxyserver.swift;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.lifecycle.Days;
import org.martlet.common.lifecycle.Rules;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.VersionId;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.large.ContentStorage;
import org.martlet.storageservice.object.Audience;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.ObjectAcls;
import org.martlet.storageservice.object.ObjectEffects;
import org.martlet.storageservice.object.ObjectLockConfiguration;
import org.martlet.storageservice.object.ObjectTags;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.policy.BucketPolicy;
import org.martlet.storageservice.policy.BucketRules;
import org.martlet.storageservice.seal.Encryption;

/// Martlet's headers for `HEAD ?details`: what the settings of the S3 API mean for a container or
/// an object.
final class DetailHeaders {
  private DetailHeaders() {}

  static boolean areWanted(RequestContext request) {
    return request.method().equals("HEAD") && request.query().contains("details");
  }

  /// Adds those of a container, which only its owners see.
  static void show(RequestContext request, ContainerInfo container, Headers answer) {
    Effect status = Effect.of(Action.GET_BUCKET_POLICY_STATUS, request.path());
    if (request.owns(request.path().account()) && new SwiftCaller(request).may(status, container)) {
      answer
          .set("X-Container-Readers", word(Audience.of(container, request.path())))
          .set("X-Container-Rules", String.join(",", rules(request, container)));
    }
  }

  /// Tells users who do not own the account what they can never do in a container.
  static void showDenied(RequestContext request, ContainerInfo container, Headers answer) {
    if (request.signedIn().isPresent() && !request.owns(request.path().account())) {
      answer.set(
          "X-Container-Denied", String.join(",", new DeniedActions(request, container).words()));
    }
  }

  private static List<String> rules(RequestContext request, ContainerInfo container) {
    BucketRules rules = container.rules();
    List<String> words = new ArrayList<>();
    if (rules.policy().isPresent()) {
      words.add("policy");
    }
    if (rules.policy().filter(BucketPolicy::isPublic).isPresent()) {
      words.add(rules.blocked().restrict() ? "restricted-policy" : "public-policy");
    }
    if (rules.blocked().ignoreAcls()) {
      words.add("ignore-public-acls");
    } else if (container.header(ListingAttributes.OPEN_OBJECTS) != null
        && !container.refusesAcls()) {
      words.add("object-acls");
    }
    if (ObjectLockConfiguration.of(container).isPresent()) {
      words.add("object-lock");
    }
    if (!request.identityPolicies().isEmpty()) {
      words.add("identity-policy");
    }
    return words;
  }

  /// Adds those of an object. All but its dates and its encryption are for owners, as far as the
  /// policy lets them.
  ///
  /// @param container of the object that was found
  static void show(RequestContext request, ContainerInfo container, Found found, Headers answer) {
    Headers attributes = found.attributes();
    Optional<String> version =
        request
            .version()
            .map(VersionId::toString)
            .filter(anyVersion -> found.path().equals(request.path()));
    found.head().namedData().ifPresent(at -> answer.set("X-Object-Written", at.normal()));
    showEncryption(ContentStorage.encryptionOf(found), answer);
    if (version.isEmpty()) {
      showLifecycle(container, found, answer);
    }
    if (!request.owns(found.path().account())) {
      return;
    }
    SwiftCaller caller = new SwiftCaller(request);
    ContainerInfo tagged = container.forObject(ObjectTags.in(attributes));
    Function<Action, Effect> effect =
        action -> ObjectEffects.on(action, found.path(), version, container);
    boolean isKept =
        version.isPresent() && ObjectLockConfiguration.isLocked(attributes, caller.at());
    boolean mayDelete = !isKept && caller.may(effect.apply(Action.DELETE_OBJECT), container);
    answer.set("X-Object-May-Delete", Boolean.toString(mayDelete));
    if (caller.may(effect.apply(Action.GET_OBJECT_ACL), tagged)) {
      answer.set("X-Object-Readers", word(Audience.of(container, found.path(), attributes)));
      ObjectAcls.in(attributes)
          .filter(anyAcl -> !container.refusesAcls())
          .ifPresent(acl -> answer.set("X-Object-Acl", acl));
    }
    ObjectLockConfiguration.retentionIn(attributes)
        .filter(anyRetention -> caller.may(effect.apply(Action.GET_OBJECT_RETENTION), tagged))
        .ifPresent(retention -> answer.set("X-Object-Retain-Until", retention.until()));
    if (ObjectLockConfiguration.holdIn(attributes).orElse(false)
        && caller.may(effect.apply(Action.GET_OBJECT_LEGAL_HOLD), tagged)) {
      answer.set("X-Object-Legal-Hold", "true");
    }
  }

  private static void showEncryption(Encryption encryption, Headers answer) {
    String name = "X-Object-Encryption";
    if (encryption instanceof Encryption.ServerKey) {
      answer.set(name, "SSE-S3");
    } else if (encryption instanceof Encryption.Customer) {
      answer.set(name, "SSE-C");
    } else if (encryption instanceof Encryption.Kms kms) {
      answer.set(name, "SSE-KMS");
      kms.keyId().ifPresent(id -> answer.set(name + "-Key-Id", PercentCoding.encode(id)));
    }
  }

  private static void showLifecycle(ContainerInfo container, Found found, Headers answer) {
    Headers attributes = found.attributes();
    String rules = container.activeLifecycle().orElse(null);
    Optional<Timestamp> written = found.head().namedData();
    if (rules == null || written.isEmpty()) {
      return;
    }
    Rules.parse(rules)
        .end(
            ObjectController.name(found.path()),
            ContainerInfo.number(
                attributes.getOr(Attributes.SLO_SIZE, attributes.getOr("Content-Length", ""))),
            ObjectTags.in(attributes).values(),
            written.get())
        .ifPresent(
            end ->
                answer
                    .set("X-Object-Lifecycle-Delete-At", end.day() * Days.SECONDS)
                    .set("X-Object-Lifecycle-Rule", PercentCoding.encode(end.rule())));
  }

  private static String word(Audience audience) {
    return audience.readers().name().toLowerCase(Locale.ROOT);
  }
}
