package org.martlet.storageservice.copy;

import java.time.InstantSource;
import java.util.List;
import org.martlet.common.model.ObjectPath;
import org.martlet.remote.Source;
import org.martlet.storageservice.Uploads;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.content.ContentRepair;
import org.martlet.storageservice.object.ForeignWrites;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.policy.Action;

/// What copies from other stores need of this cluster.
///
/// @param objects with all layers

public record Copies(
    Containers containers,
    ForeignWrites writes,
    Objects objects,
    ContentRepair repair,
    Uploads uploads,
    Pins pins,
    InstantSource clock) {
  /// Sends no request while the bucket's settings are cached.
  ///
  /// @param source the account that the bucket's import names
  /// @throws Failure `CONFLICT` if the bucket has never had an import
  public NameCopy into(Caller caller, ObjectPath bucket, Source source) {
    ContainerInfo container =
        ObjectAccess.allowed(
            caller, List.of(Effect.of(Action.REPLICATE_OBJECT, bucket)), containers.info(bucket));
    return new NameCopy(
        this,
        caller,
        bucket,
        BucketImport.of(container).orElseThrow(() -> Imports.noImport(bucket)),
        source);
  }
}
