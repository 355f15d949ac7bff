package org.martlet.storageservice.container;

import java.util.ArrayList;
import java.util.List;
import org.martlet.common.http.FieldName;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.policy.BucketPolicy;

/// The settings of a container that only some may change, and that end with it. Whoever could
/// delete it and create it again would get rid of them.
final class OwnersSettings {
  /// @param action what it takes to end it
  private record Setting(String name, Action action) {}

  private OwnersSettings() {}

  /// Returns if the caller may end all those that the container has.
  ///
  /// @throws Failure `DENIED`
  static void mustAllowEnd(Caller caller, ObjectPath path, ContainerInfo container) {
    List<Setting> settings = new ArrayList<>(of(container));
    // A policy that lets somebody delete its bucket says that they may end the policy, too.
    if (container.rules().policy().filter(BucketPolicy::hasDenial).isPresent()
        && caller.may(Effect.of(Action.DELETE_BUCKET, path), container.withoutBucketPolicy())) {
      settings.add(new Setting("a policy with a Deny", Action.DELETE_BUCKET_POLICY));
    }
    for (Setting setting : settings) {
      if (!caller.may(Effect.of(setting.action, path), container)) {
        throw new Failure(
            Failure.Kind.DENIED,
            "The bucket has %s, which would end with it, and which you may not change. Ask an owner of the account to delete the bucket."
                .formatted(setting.name));
      }
    }
  }

  private static List<Setting> of(ContainerInfo container) {
    List<Setting> settings = new ArrayList<>();
    if (Quotas.limits(container)) {
      settings.add(new Setting("a quota", Action.CONFIGURE_CONTAINER));
    }
    if (container.header(ListingAttributes.ARCHIVE) != null) {
      settings.add(new Setting("legacy versioning", Action.CONFIGURE_CONTAINER));
    }
    if (container.header(ListingAttributes.OBJECT_LOCK) != null) {
      settings.add(new Setting("Object Lock", Action.PUT_BUCKET_OBJECT_LOCK_CONFIGURATION));
    }
    if (container.rules().block().isPresent()) {
      settings.add(new Setting("a public access block", Action.PUT_BUCKET_PUBLIC_ACCESS_BLOCK));
    }
    if (container.refusesAcls()) {
      settings.add(new Setting("ownership controls", Action.PUT_BUCKET_OWNERSHIP_CONTROLS));
    }
    if (container.mirrors().containerSync().isPresent()) {
      settings.add(new Setting("container sync", Action.CHANGE_ACCOUNT));
    }
    if (container.mirrors().needVersioning()) {
      settings.add(new Setting("replication", Action.PUT_REPLICATION_CONFIGURATION));
    }
    String inventory = FieldName.lower(ListingAttributes.INVENTORY);
    if (container.headers().keySet().stream().anyMatch(name -> name.startsWith(inventory))) {
      settings.add(new Setting("an inventory", Action.PUT_INVENTORY_CONFIGURATION));
    }
    return settings;
  }
}
