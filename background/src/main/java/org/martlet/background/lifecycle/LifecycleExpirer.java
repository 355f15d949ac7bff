package org.martlet.background.lifecycle;

import java.time.InstantSource;
import org.martlet.background.LocalDevice;
import org.martlet.background.backend.Backends;
import org.martlet.background.backend.EventNotes;
import org.martlet.common.lifecycle.Rule;
import org.martlet.common.lifecycle.Rules;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.ListedRow;
import org.martlet.common.protocol.ListingPager;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.protocol.Versioning;
import org.martlet.common.work.AgedObjects.Aged;
import org.martlet.storageservice.container.ListingPart;

/// Applies lifecycle rules: removes the objects that are due by the rules of their containers.
public final class LifecycleExpirer extends RuleService {
  private static final int PAGE = 1000;

  private final DueObjects objects;
  private final DueVersions versions;
  private final DueMoves moves;

  /// @param events makes the events of removals
  /// @param devices of this node with containers
  public LifecycleExpirer(
      LifecycleConfig config,
      Backends backends,
      EventNotes events,
      ClassMover mover,
      Iterable<LocalDevice<AgedSource>> devices,
      InstantSource clock) {
    super("lifecycle", config, backends, devices, clock);
    this.objects = new DueObjects(backends, majorities, events);
    this.versions = new DueVersions(backends, majorities, events);
    this.moves = new DueMoves(backends, majorities, mover);
  }

  @Override
  void work(Share share) throws ReplicaFault {
    for (Rule rule : share.rules.all()) {
      for (AgedSource.Wanted wanted : share.queries(rule).all()) {
        if (!share.eachListed(wanted, removal(share, rule, wanted))) {
          return;
        }
      }
    }
    if (share.rules.all().stream().anyMatch(rule -> rule.uploads().isPresent())) {
      abortUploads(share);
    }
  }

  private Step<Aged> removal(Share share, Rule rule, AgedSource.Wanted wanted) throws ReplicaFault {
    if (wanted.part() == AgedSource.Part.OBJECTS) {
      return object -> expire(share, object);
    }
    versions.prepare(share.container);
    return version -> versions.remove(share.container, rule.filter(), wanted, version);
  }

  /// As at Amazon, a transition that is due comes before a delete marker. One that fails does not
  /// keep the object visible.
  private Outcome expire(Share share, Aged object) throws ReplicaFault {
    if (share.container.versioning() != Versioning.NEVER) {
      try {
        moves.moveCurrent(share.container, share.rules, object);
      } catch (ReplicaFault e) {
        progress().failed(share.container.object(object.name()).toString(), e);
      }
    }
    return objects.remove(share.container, share.rules, object);
  }

  /// Aborts multipart uploads that have been open for too long: removes their records, so that
  /// nothing refers to the parts any more.
  ///
  /// - Cost: reads the names of all open uploads.
  private void abortUploads(Share share) throws ReplicaFault {
    RuledContainer records = share.container.uploads(majorities);
    ListingPager<ReplicaFault> uploads =
        ListingPager.untilEmpty(
            (name, version) ->
                majorities.page(records.path(), ListingPart.first(PAGE).after(name).query()));
    while (uploads.hasNext()) {
      share.each(
          uploads.nextPage().stream()
              .map(ListedRow::name)
              .filter(name -> isDue(name, share.rules, share.container.today()))
              .toList(),
          name -> name,
          name -> objects.remove(records, name, head -> true));
    }
  }

  private static boolean isDue(String record, Rules rules, long today) {
    return UploadNames.open(record)
        .filter(upload -> rules.endsUpload(upload.object(), upload.begun(), today))
        .isPresent();
  }
}
