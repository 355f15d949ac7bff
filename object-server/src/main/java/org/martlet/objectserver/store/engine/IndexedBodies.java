package org.martlet.objectserver.store.engine;

import io.micrometer.core.instrument.search.Search;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.DiskFault;
import org.martlet.common.erasure.BodyId;
import org.martlet.common.fragment.BodyReferences.Note;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.model.Facet;
import org.martlet.objectserver.index.IndexEntry;
import org.martlet.objectserver.index.ObjectIndex;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.store.NamedBodies;
import org.martlet.objectserver.store.StoreFault;
import org.martlet.objectserver.volume.MalformedRecord;

/// Finds coded bodies in the index.
record IndexedBodies(DeviceParts parts, ObjectReads reads, Disk disk, Path root)
    implements NamedBodies {
  private enum Fate {
    HERE,
    HANDED_OVER,
    RECLAIMED,
    LOST
  }

  @Override
  public Search search(ObjectKey own, Set<BodyId> wanted) throws StoreFault {
    Set<BodyId> named = new HashSet<>();
    Set<Fate> others = EnumSet.noneOf(Fate.class);
    ObjectIndex.EntryVisitor visitor =
        (key, entry) -> {
          BodyId body = entry.codedBody();
          if (body != null && wanted.contains(body)) {
            named.add(body);
          } else if (named.size() < wanted.size()
              && (key.isOwn() || key.facet() == Facet.VERSION)) {
            others.add(fate(key, entry));
          }
        };
    return read(
        () -> {
          parts.index().forEachOf(own, visitor);
          boolean hasAny = !named.isEmpty() || others.contains(Fate.HERE);
          return new Search(
              named, !others.contains(Fate.LOST), hasAny && !others.contains(Fate.HANDED_OVER));
        });
  }

  private Fate fate(ObjectKey key, IndexEntry entry) throws DiskFault {
    if (entry.isPresent()) {
      return entry.isLoss() ? Fate.LOST : Fate.HERE;
    }
    try {
      return switch (parts.records().readKind(key, entry.record())) {
        case QUARANTINE -> Fate.LOST;
        case DROP -> Fate.HANDED_OVER;
        default -> Fate.RECLAIMED;
      };
    } catch (MalformedRecord movedOrDamaged) {
      return Fate.LOST;
    }
  }

  @Override
  public boolean isCoded(ObjectKey record) throws StoreFault {
    return read(() -> Optional.ofNullable(parts.index().get(record)))
        .map(IndexEntry::codedBody)
        .isPresent();
  }

  @Override
  public boolean hasNoted(ObjectKey own, BodyId body) throws StoreFault {
    return read(() -> parts.index().get(own.noteOf(body)) != null);
  }

  @Override
  public List<Note> notes(long after, int limit) throws StoreFault {
    List<Note> notes = new ArrayList<>();
    for (ObjectIndex.KeyedEntry found : read(() -> parts.index().notes(after, limit))) {
      Optional.ofNullable(reads.envelope(found.key(), found.entry()))
          .flatMap(envelope -> envelope.record().state().data().coded())
          .ifPresent(
              body -> notes.add(new Note(found.entry().sequence(), found.key().hash(), body)));
    }
    return notes;
  }

  @Override
  public Instant since() throws StoreFault {
    return read(() -> disk.entry(root.resolve(DeviceIdentity.FILE)).changed());
  }

  private interface Read<T> {
    T run() throws IOException;
  }

  private <T> T read(Read<T> read) throws StoreFault {
    parts.health().checkReadable();
    try {
      return read.run();
    } catch (KeyValueFault e) {
      throw ObjectReads.indexFault(parts.health(), e);
    } catch (IOException | IllegalStateException e) {
      throw new StoreFault("reading failed", e);
    }
  }
}
