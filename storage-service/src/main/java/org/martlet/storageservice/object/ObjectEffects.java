package org.martlet.storageservice.object;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Versioning;
import org.martlet.storageservice.container.BucketEncryption;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.PublicAcl;
import org.martlet.storageservice.container.Tags;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.policy.ConditionKey;
import org.martlet.storageservice.seal.Encryption;

/// What the operations on objects do, as the effects for which their caller needs a right.
///
/// - Source: Amazon's "Required permissions for Amazon S3 API operations".
public final class ObjectEffects {

  private ObjectEffects() {}

  /// An action on an object, or on one of its versions.
  public static Effect on(
      Action action, ObjectPath path, Optional<String> version, ContainerInfo container) {
    Effect effect = Effect.of(action, path);
    if (version.isEmpty()) {
      return effect;
    }
    // Without versioning, the only version is the object itself.
    boolean isOnly =
        version.get().equals(ObjectVersions.UNVERSIONED)
            && ContainerVersioning.of(container) == Versioning.NEVER;
    return isOnly ? effect.onVersion(version.get()).or(action) : effect.onVersion(version.get());
  }

  /// Storing a new object with these attributes.
  static List<Effect> ofWrite(
      ObjectPath path, Headers attributes, ContainerInfo container, VersionExpiry expiry) {
    Tags tags = ObjectTags.in(attributes);
    Optional<String> acl = ObjectAcls.in(attributes);
    Effect retained =
        retaining(
            classing(Effect.of(Action.PUT_OBJECT, path).withTags(tags), attributes),
            Retention.parse(attributes.getOr(Attributes.ASKED_RETENTION, "")));
    Effect plain =
        ObjectLockConfiguration.asksForHold(attributes) ? holding(retained, true) : retained;
    Effect put = acl.map(read -> plain.withAcl(read)).orElse(plain);
    List<Effect> effects = new ArrayList<>();
    effects.add(put);
    if (!tags.isEmpty()) {
      effects.add(put.as(Action.PUT_OBJECT_TAGGING));
    }
    if (acl.isPresent()) {
      Effect setting = put.as(Action.PUT_OBJECT_ACL);
      // Many programs ask for "private" with every object, and it gives nobody a right.
      effects.add(acl.get().equals(PublicAcl.NOBODY) ? setting.or(Action.PUT_OBJECT) : setting);
    }
    if (ObjectLockConfiguration.asksForRetention(attributes)) {
      effects.add(put.as(Action.PUT_OBJECT_RETENTION));
    }
    if (ObjectLockConfiguration.asksForHold(attributes)) {
      effects.add(put.as(Action.PUT_OBJECT_LEGAL_HOLD));
    }
    effects.addAll(ofExpiry(path, attributes, container, expiry));
    return effects;
  }

  /// What the expiry of a new object does, if it has one.
  static List<Effect> ofExpiry(
      ObjectPath path, Headers attributes, ContainerInfo container, VersionExpiry expiry) {
    if (!expires(attributes)) {
      return List.of();
    }
    Effect deletion = Effect.of(Action.DELETE_OBJECT, path);
    Effect removal = Effect.of(Action.DELETE_OBJECT_VERSION, path);
    return switch (ContainerVersioning.of(container)) {
      case NEVER -> List.of(deletion);
      case SUSPENDED -> List.of(deletion, removal.or(Action.DELETE_OBJECT));
      case ON -> expiry == VersionExpiry.HIDES ? List.of(deletion) : List.of(deletion, removal);
    };
  }

  /// The same effects for an object that brings its encryption along, whatever the default is.
  public static List<Effect> keeping(List<Effect> effects, Encryption kept) {
    return effects.stream().map(effect -> encrypting(effect, kept)).toList();
  }

  private static Effect encrypting(Effect effect, Encryption how) {
    return switch (how) {
      case Encryption.ByDefault unnamed -> effect;
      case Encryption.None unnamed -> effect;
      case Encryption.ServerKey server ->
          effect.with(ConditionKey.ENCRYPTION, BucketEncryption.AES256);
      case Encryption.Customer customer ->
          effect.with(ConditionKey.CUSTOMER_ALGORITHM, BucketEncryption.AES256);
      case Encryption.Kms kms ->
          kms.keyId()
              .map(id -> effect.with(ConditionKey.KMS_KEY_ID, id))
              .orElse(effect)
              .with(ConditionKey.ENCRYPTION, BucketEncryption.AWS_KMS);
    };
  }

  /// An effect that gives an object the storage class that it brings along, if any.
  private static Effect classing(Effect effect, Headers attributes) {
    String name = attributes.get(Attributes.STORAGE_CLASS);
    return name == null ? effect : effect.with(ConditionKey.STORAGE_CLASS, name);
  }

  /// An effect that sets a retention, or none.
  static Effect retaining(Effect effect, Optional<Retention> retention) {
    return retention
        .map(
            kept ->
                effect
                    .with(ConditionKey.LOCK_MODE, kept.mode())
                    .with(ConditionKey.RETAIN_UNTIL, Long.toString(kept.until())))
        .orElse(effect);
  }

  /// An effect that sets or ends a legal hold.
  static Effect holding(Effect effect, boolean isHeld) {
    return effect.with(ConditionKey.LEGAL_HOLD, isHeld ? "ON" : "OFF");
  }

  /// Replacing the metadata of an object.
  static List<Effect> ofUpdate(ObjectPath path, Headers attributes) {
    Effect put = Effect.of(Action.PUT_OBJECT, path);
    return expires(attributes) ? List.of(put, put.as(Action.DELETE_OBJECT)) : List.of(put);
  }

  /// What the same does besides to a version: with an expiry that removes it, or with other
  /// segments than before, its content is lost for good.
  ///
  /// @param attributes as they are stored
  /// @param isKept see [VersionExpiry#isKept]
  static List<Effect> ofUpdate(
      ObjectPath path, Headers attributes, Headers before, boolean isKept) {
    boolean isLost =
        expires(attributes)
            || !attributes
                .getOr(Attributes.DLO_MANIFEST, "")
                .equals(before.getOr(Attributes.DLO_MANIFEST, ""));
    return isLost ? List.of(ofLoss(path, before, isKept)) : List.of();
  }

  /// Ending the content of a version in another way than by removing the version.
  ///
  /// @param version its attributes
  static Effect ofLoss(ObjectPath path, Headers version, boolean isKept) {
    Effect removal =
        Effect.of(Action.DELETE_OBJECT, path).onVersion(ObjectHead.of(version).versionName());
    return isKept ? removal : removal.or(Action.DELETE_OBJECT);
  }

  /// Making an earlier version the current one, which shows it to all who may read the object.
  static List<Effect> ofRestoring(ObjectPath path, String version, Tags tags) {
    return List.of(
        Effect.of(Action.PUT_OBJECT, path).withTags(tags),
        Effect.of(Action.GET_OBJECT, path).onVersion(version).or(Action.WRITE_VERSIONS));
  }

  private static boolean expires(Headers attributes) {
    return !attributes.getOr(Attributes.DELETE_AT, "").isEmpty();
  }
}
