package org.martlet.storageservice.mirror;

import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.MirrorTarget;
import org.martlet.remote.SourceFault;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Failure;

/// What the queue and the walk call. It sends nothing for a mirror that is broken or has ended. See
/// [Destination] for errors and threads.
public record Mirroring(Containers containers, Map<MirrorTarget.Kind, Destination> destinations) {
  public Sent send(Caller caller, Subject subject) throws SourceFault, InterruptedException {
    Optional<Subject> now =
        leased(subject, mirror -> mirror).filter(found -> !found.mirror().broken());
    return now.isEmpty() ? Sent.NOTHING : to(subject.mirror()).send(caller, now.get());
  }

  public Compared compare(Caller caller, Subject subject) throws SourceFault, InterruptedException {
    Optional<Subject> now = leased(subject, Mirror::resumed);
    return now.isEmpty() ? Compared.EQUAL : to(subject.mirror()).compare(caller, now.get());
  }

  private Optional<Subject> leased(Subject subject, UnaryOperator<Mirror> view) {
    return containers
        .info(subject.path())
        .mirrors()
        .find(subject.mirror().id())
        .map(view)
        .filter(mirror -> mirror.concerns(subject.name()))
        .map(mirror -> new Subject(mirror, subject.path(), subject.version(), subject.isQueued()));
  }

  public Destination to(Mirror mirror) {
    return Optional.ofNullable(destinations.get(mirror.target().kind()))
        .orElseThrow(
            () ->
                new Failure(
                    Failure.Kind.INVALID,
                    "This server cannot replicate to " + mirror.target() + "."));
  }
}
