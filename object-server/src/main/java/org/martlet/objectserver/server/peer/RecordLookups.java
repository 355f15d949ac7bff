package org.martlet.objectserver.server.peer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.martlet.common.http.Response;
import org.martlet.common.model.Facet;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.PathHasher;
import org.martlet.common.model.RecordName;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.LedgerMark;
import org.martlet.common.protocol.RecordHead;
import org.martlet.common.protocol.Refused;
import org.martlet.common.replication.HashList;
import org.martlet.common.replication.RecordList;
import org.martlet.objectserver.outbox.ListingRows;
import org.martlet.objectserver.state.HeaderMap;
import org.martlet.objectserver.state.LossRecords;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.store.DeviceStore;
import org.martlet.objectserver.store.IndexedObject;
import org.martlet.objectserver.store.StoreFault;

/// `POST /<device>/replication/entries`, `…/heads` and `…/containers`: looks records up by name.
///
/// - Threads: those of the device.
record RecordLookups(DeviceStore store, int policy, PathHasher hasher) {
  /// One of the three requests.
  interface Lookup {
    Response of(RecordLookups lookups, List<RecordName> names) throws StoreFault;
  }

  /// Reads only the index.
  Response entries(List<RecordName> names) throws StoreFault {
    return PeerAnswers.of(
        RecordList.encode(indexed(names).stream().map(PeerClocks::entry).toList()));
  }

  /// Reads in the order of the log.
  Response heads(List<RecordName> names) throws StoreFault {
    mustBeFew(names);
    List<IndexedObject> entries = indexed(names);
    entries.sort(Comparator.comparingLong(IndexedObject::sequence));
    List<RecordHead> heads = new ArrayList<>();
    for (IndexedObject entry : entries) {
      Optional<ObjectRecord> record =
          QueueHandler.record(store, entry.key()).filter(RecordLookups::hasRow);
      if (record.isPresent()) {
        // Only now: the mark of the state that was read is still there, or its row is delivered.
        boolean isDue = store.lookup(entry.key()).map(IndexedObject::isDue).orElse(false);
        heads.add(head(record.get(), isDue));
      }
    }
    return Response.json(new RecordHead.Answer(heads));
  }

  /// The hash of each record's container; zero if the record is gone or damaged.
  Response containers(List<RecordName> names) throws StoreFault {
    mustBeFew(names);
    List<ObjectHash> hashes = new ArrayList<>();
    for (RecordName name : names) {
      hashes.add(
          QueueHandler.record(store, ObjectKey.whole(policy, name))
              .map(ObjectRecord::path)
              .map(path -> hasher.hash(new ObjectPath(path.account(), path.container(), null)))
              .orElse(ObjectHash.MIN));
    }
    return PeerAnswers.of(HashList.encode(hashes));
  }

  private static void mustBeFew(List<RecordName> names) {
    if (names.size() > RecordHead.MAX_ASKED) {
      throw new Refused(400, "Ask for at most " + RecordHead.MAX_ASKED + " records");
    }
  }

  private List<IndexedObject> indexed(List<RecordName> names) throws StoreFault {
    List<IndexedObject> found = new ArrayList<>();
    for (RecordName name : new TreeSet<>(names)) {
      store.lookup(ObjectKey.whole(policy, name)).ifPresent(found::add);
    }
    return found;
  }

  private static boolean hasRow(ObjectRecord record) {
    return record.key().facet() != Facet.CLAIM
        && LossRecords.hasRow(record)
        && !LedgerMark.isLedger(record.path());
  }

  private static RecordHead head(ObjectRecord record, boolean isDue) {
    HeaderMap attributes = record.state().data().headers();
    return new RecordHead(
        record.key().name(),
        record.path().account(),
        String.valueOf(record.path().container()),
        ListingRows.row(record),
        isDue,
        attributes.get(Attributes.SLO_FLAG) != null
            || record.state().metadata().headers().get(Attributes.DLO_MANIFEST) != null,
        Optional.ofNullable(attributes.get(Attributes.CODED)));
  }
}
