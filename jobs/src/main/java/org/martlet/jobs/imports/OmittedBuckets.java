package org.martlet.jobs.imports;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.martlet.common.model.ObjectPath;
import org.martlet.remote.Source;
import org.martlet.remote.SourceBucket;
import org.martlet.remote.SourceFault;
import org.martlet.storageservice.container.BucketImport;

/// Finds the buckets that the source has beside the imported ones. The operator has left them out,
/// or they are newer than the plan.
final class OmittedBuckets {
  private static final int NAMED = 20;

  private final ImportStore store;
  private final Sides sides;
  private final List<String> names = new ArrayList<>();
  private long count;

  OmittedBuckets(ImportStore store, Sides sides) {
    this.store = store;
    this.sides = sides;
  }

  /// A note about them, if there are any.
  Tally beside(Selection selection) throws InterruptedException {
    Set<List<String>> accounts = new HashSet<>();
    try {
      for (List<String> page = store.buckets("");
          !page.isEmpty();
          page = store.buckets(page.getLast())) {
        for (ObjectPath bucket :
            page.stream().map(ImportStore::path).filter(selection::has).toList()) {
          Optional<BucketImport> of = sides.open(store.remote(), bucket);
          if (of.isPresent() && accounts.add(List.of(of.get().account(), bucket.account()))) {
            search(sides.source(of.get()), bucket.account());
          }
        }
      }
    } catch (SourceFault fault) {
      return Tally.noting(
          "It is unknown whether the source has further buckets. " + Obstacle.inWords(fault));
    }
    return count == 0
        ? Tally.ZERO
        : Tally.noting(
            "Do not switch the source off yet. It has buckets that are not imported here: "
                + String.join(", ", names)
                + (count > NAMED ? " and " + (count - NAMED) + " more" : ""));
  }

  private void search(Source source, String account) throws SourceFault {
    for (List<SourceBucket> page = source.buckets("");
        !page.isEmpty();
        page = source.buckets(page.getLast().name())) {
      for (SourceBucket bucket : page) {
        if (!isImported(account, bucket.name()) && count++ < NAMED) {
          names.add(account + "/" + bucket.name());
        }
      }
    }
  }

  private boolean isImported(String account, String bucket) {
    try {
      return sides.known(store.remote(), ObjectPath.container(account, bucket)).isPresent();
    } catch (IllegalArgumentException impossibleName) {
      return false;
    }
  }
}
