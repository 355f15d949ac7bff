package org.martlet.jobs.fsck;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.martlet.clusterclient.scan.PolicyRecords;
import org.martlet.common.fsck.FsckFinding.Kind;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.RecordName;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.RecordHead;
import org.martlet.common.protocol.RowVerdict;
import org.martlet.common.protocol.UpdateBatch;
import org.martlet.common.protocol.UpdateBatch.RowUpdate;
import org.martlet.common.protocol.UploadNames;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FewAtOnce;

/// Checks that listings have the rows of records, and adds those that they lack.
record ListedCheck(Turn turn, PolicyRecords records) {
  void check(Collection<RecordHead> heads) throws InterruptedException, ReplicaFault {
    Verdicts verdicts = new Verdicts(turn.devices());
    Map<RowUpdate, RowVerdict> first =
        verdicts.about(heads.stream().map(RecordHead::update).toList());
    List<RecordHead> suspects =
        unchanged(
            heads.stream().filter(head -> first.get(head.update()) != RowVerdict.LISTED).toList());
    // A row that is due may be on its way, or may be refused for ever. Only sending it tells which.
    List<RecordHead> due =
        suspects.stream()
            .filter(head -> head.due() && first.get(head.update()) == RowVerdict.UNLISTED)
            .toList();
    FewAtOnce.each(
        due, Turn.AT_ONCE, head -> turn.cluster().rows().store(head.update(), Turn.TRANSACTION));
    Map<RowUpdate, RowVerdict> second =
        verdicts.about(suspects.stream().map(RecordHead::update).toList());
    ListMultimap<ObjectPath, RecordHead> lacking = ArrayListMultimap.create();
    List<RecordHead> reappeared = new ArrayList<>();
    for (RecordHead head : suspects) {
      RowVerdict verdict = second.getOrDefault(head.update(), RowVerdict.LISTED);
      if (verdict == RowVerdict.NO_CONTAINER
          && turn.service().names().wasDeleted(UploadNames.bucketOf(head.path()))) {
        verdict = RowVerdict.DELETED_CONTAINER;
      }
      if (verdict == RowVerdict.CHANGED_LATER) {
        reappeared.add(head);
      } else if (verdict == RowVerdict.UNLISTED && due.contains(head)) {
        turn.tally().add(isLive(head) ? Kind.UNLISTED : Kind.STALE_ROW, head);
      } else if (verdict == RowVerdict.UNLISTED
          || (verdict == RowVerdict.NO_CONTAINER && isLive(head))) {
        lacking.put(head.listing(), head);
      } else if (verdict == RowVerdict.DELETED_CONTAINER && isLive(head)) {
        turn.tally().add(Kind.BUCKET_DELETED, head);
      }
    }
    // A client may have changed them just now. No repair deletes data, or hides that it is back.
    unchanged(reappeared).forEach(head -> turn.tally().add(Kind.REAPPEARED, head));
    for (ObjectPath container : lacking.keySet()) {
      List<RecordHead> some = lacking.get(container);
      if (turn.order().repair()) {
        repair(new RowUpdate(container, some.stream().map(RecordHead::row).toList()), verdicts);
        some.forEach(head -> turn.tally().add(Kind.REPAIRED, head));
      } else {
        some.forEach(head -> turn.tally().add(isLive(head) ? Kind.UNLISTED : Kind.STALE_ROW, head));
      }
    }
  }

  private static boolean isLive(RecordHead head) {
    return !head.row().deleted() || head.row().version().marker();
  }

  /// The heads that all holders still have. Each is due if any holder has yet to send its row.
  private List<RecordHead> unchanged(List<RecordHead> heads)
      throws InterruptedException, ReplicaFault {
    ListMultimap<RecordName, RecordHead> now =
        Multimaps.index(
            records.allHeads(
                records.anywhere(heads.stream().map(RecordHead::record).toList()).values()),
            RecordHead::record);
    return heads.stream()
        .filter(
            head ->
                now.get(head.record()).stream().allMatch(other -> other.row().equals(head.row())))
        .flatMap(
            head ->
                now.get(head.record()).stream().max(Comparator.comparing(RecordHead::due)).stream())
        .toList();
  }

  private void repair(RowUpdate rows, Verdicts verdicts) throws InterruptedException, ReplicaFault {
    if (verdicts.about(rows.container()) == RowVerdict.NO_CONTAINER) {
      verdicts.change(rows.container(), "-rows", UpdateBatch.encodeRows(List.of(rows)));
    } else if (!turn.cluster().rows().store(rows, Turn.TRANSACTION)) {
      throw Failure.unavailable("no majority of a listing takes its missing rows");
    }
  }
}
