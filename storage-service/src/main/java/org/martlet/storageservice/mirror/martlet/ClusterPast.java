package org.martlet.storageservice.mirror.martlet;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.RowClocks;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.protocol.VersionId;
import org.martlet.storageservice.Choice;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.FollowUp;
import org.martlet.storageservice.container.ListingPart;
import org.martlet.storageservice.copy.ForeignIds;

/// The [NamePast] in this cluster's pins, listings and records of restores.
record ClusterPast(ReplicaStore store, Caller caller, ObjectPath path) implements NamePast {
  @Override
  public Optional<VersionId> named(String id) {
    String found = store.ids().resolve(path, id);
    return Optional.ofNullable(ObjectHead.parseClock(found))
        .filter(moment -> moment.internal().equals(found) && !found.equals(ForeignIds.UNKNOWN))
        .map(VersionId::new);
  }

  @Override
  public List<Choice> choices() throws InterruptedException {
    String name = String.valueOf(path.object());
    // The row of the choice follows that of `null`.
    ListingPart first = ListingPart.first(2).withPrefix(name).before(name + '\1');
    Stream<Choice> last =
        store
            .containers()
            .allRows(new FollowUp(caller), UploadNames.bucketOf(path), first, "")
            .stream()
            .filter(row -> row.kind() == RowClocks.Kind.CHOICE)
            .map(row -> new Choice(row.data(), row.chosen()));
    return Stream.concat(store.choicesOf(path).of(name).stream(), last).distinct().toList();
  }
}
