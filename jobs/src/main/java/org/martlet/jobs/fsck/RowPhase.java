package org.martlet.jobs.fsck;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.listing.MajorityPages;
import org.martlet.clusterclient.scan.PolicyRecords;
import org.martlet.clusterclient.scan.RecordReplicas;
import org.martlet.common.fsck.FsckFinding;
import org.martlet.common.fsck.FsckFinding.Kind;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.RecordName;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.ListedVersion;
import org.martlet.common.protocol.ListingPager;
import org.martlet.common.protocol.ListingRow;
import org.martlet.common.protocol.LockableVersion;
import org.martlet.common.protocol.RowClocks;
import org.martlet.common.protocol.RowVerdict;
import org.martlet.common.protocol.Selection;
import org.martlet.common.protocol.UpdateBatch.RowUpdate;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.replication.DataClock;
import org.martlet.common.replication.Loss;
import org.martlet.jobs.ClusterCatalog;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.Listing;
import org.martlet.storageservice.container.ListingPart;

/// Checks that each listed version has a sound record, also in the cluster's own accounts.
record RowPhase(Turn turn) {
  private static final ListingPart PAGE = ListingPart.first(1000);
  private static final Position START = Position.before(Position.Phase.ROWS);

  void after(Position from) throws InterruptedException, ReplicaFault {
    if (!from.container().isEmpty()) {
      container(ObjectPath.container(from.place(), from.container()), from);
    }
    Optional<ObjectPath> scope = turn.order().scope();
    if (scope.isPresent()) {
      List<ObjectPath> all =
          new ArrayList<>(List.of(scope.get(), UploadNames.uploads(scope.get())));
      turn.policiesFrom(START).forEach(policy -> all.add(UploadNames.parts(scope.get(), policy)));
      for (ObjectPath container :
          all.subList(
              Iterables.indexOf(all, one -> from.container().equals(one.container())) + 1,
              all.size())) {
        container(container, START);
      }
      return;
    }
    ClusterCatalog catalog =
        new ClusterCatalog(turn.cluster(), Turn.TRANSACTION, bucket -> Optional.empty());
    if (!from.place().isEmpty()) {
      account(catalog, from.place(), from.container());
    }
    for (List<String> page = catalog.accounts(from.place());
        !page.isEmpty();
        page = catalog.accounts(page.getLast())) {
      for (String account : page) {
        account(catalog, account, "");
      }
    }
  }

  private void account(ClusterCatalog catalog, String account, String after)
      throws InterruptedException, ReplicaFault {
    for (List<String> page = catalog.containers(account, after);
        !page.isEmpty();
        page = catalog.containers(account, page.getLast())) {
      for (String container : page) {
        container(ObjectPath.container(account, container), START);
      }
    }
  }

  private void container(ObjectPath container, Position from)
      throws InterruptedException, ReplicaFault {
    Position at =
        new Position(
            Position.Phase.ROWS,
            0,
            container.account(),
            String.valueOf(container.container()),
            from.name(),
            from.version());
    while (true) {
      String query =
          PAGE.after(at.name()).query()
              + ListingPager.versionsAfter(at.version())
              + "&"
              + RowClocks.PARAMETER
              + "=true";
      BackendAnswer answer =
          new MajorityPages(turn.cluster())
              .read(
                  BackendRequest.of("GET", container, new Headers(), Turn.TRANSACTION)
                      .withQuery(query),
                  true);
      List<RowClocks> page =
          answer.isSuccess()
              ? new Listing(answer.headers(), answer.body()).clocks()
              : none(container, answer, from.equals(START));
      turn.budget().pay(1 + page.size(), 0);
      if (page.isEmpty()) {
        turn.marks().passed(at, 0);
        return;
      }
      List<RowClocks> live =
          page.stream()
              .filter(
                  row -> row.kind() == RowClocks.Kind.OBJECT || row.kind() == RowClocks.Kind.MARKER)
              .toList();
      if (UploadNames.policyOfParts(container).isPresent()) {
        new UploadCheck(turn, container).check(live, at.name());
      } else {
        check(
            container,
            turn.records((int) ContainerInfo.number(answer.headers(), BackendHeaders.POLICY_INDEX)),
            live);
      }
      at =
          new Position(
              at.phase(),
              0,
              at.place(),
              at.container(),
              page.getLast().name(),
              page.getLast().version().toString());
      turn.marks().passed(at, live.size());
    }
  }

  private List<RowClocks> none(ObjectPath container, BackendAnswer refusal, boolean isFirstVisit)
      throws InterruptedException, ReplicaFault {
    refusal.discard();
    if (refusal.status() != 404 && refusal.status() != 410) {
      if (new Verdicts(turn.devices()).about(container) != RowVerdict.CLOSED_CONTAINER) {
        throw Failure.ofStatus(refusal.status(), "reading a listing");
      }
      if (isFirstVisit) {
        turn.tally().add(FsckFinding.of(Kind.BUCKET_CLOSED, container, VersionId.NULL));
      }
    } else if (turn.order().scope().isEmpty()
        && !container.account().startsWith(".")
        && new Verdicts(turn.devices()).about(container) == RowVerdict.NO_CONTAINER
        && !turn.service().names().wasDeleted(container)) {
      turn.tally().add(FsckFinding.of(Kind.MISSING, container, VersionId.NULL));
    }
    return List.of();
  }

  private void check(ObjectPath container, PolicyRecords records, List<RowClocks> page)
      throws InterruptedException, ReplicaFault {
    Map<RecordName, RowClocks> rows = new LinkedHashMap<>();
    page.forEach(row -> rows.put(records.name(path(container, row), row.version()), row));
    dropBacked(rows, records.onPrimaries(rows.keySet()));
    Map<RecordName, RecordReplicas> stored = records.anywhere(rows.keySet());
    dropBacked(rows, stored);
    List<RecordReplicas> deleted = new ArrayList<>();
    Map<RowUpdate, FsckFinding> missing = new LinkedHashMap<>();
    for (Map.Entry<RecordName, RowClocks> entry : rows.entrySet()) {
      RowClocks row = entry.getValue();
      RecordReplicas record = stored.get(entry.getKey());
      if (record == null || !isListedOrLater(record.newest(), row)) {
        ListingRow removal =
            new ListingRow(
                row.name(),
                row.data().nextTick(),
                row.data(),
                row.data(),
                true,
                0,
                "",
                "",
                records.policy(),
                new ListedVersion(row.moment(), Timestamp.ZERO, false));
        missing.put(
            new RowUpdate(container, List.of(removal)),
            FsckFinding.of(missing(path(container, row)), path(container, row), row.version()));
      } else if (record.newest().isLoss()) {
        lost(path(container, row), row.version(), records.policy());
      } else {
        deleted.add(record);
      }
    }
    new ListedCheck(turn, records).check(records.heads(deleted));
    // A row is still there if its removal would be news.
    Map<RowUpdate, RowVerdict> verdicts = new Verdicts(turn.devices()).about(missing.keySet());
    Maps.filterKeys(missing, removal -> verdicts.get(removal) == RowVerdict.UNLISTED)
        .values()
        .forEach(turn.tally()::add);
  }

  private static Kind missing(ObjectPath path) {
    return UploadNames.isOfTenant(path.account()) || Loss.isKeptOfOwn(path)
        ? Kind.MISSING
        : Kind.STATE_LOST;
  }

  private static ObjectPath path(ObjectPath container, RowClocks row) {
    return new ObjectPath(container.account(), container.container(), row.name());
  }

  private static void dropBacked(
      Map<RecordName, RowClocks> rows, Map<RecordName, RecordReplicas> stored) {
    stored.forEach(
        (name, record) -> {
          DataClock newest = record.newest();
          RowClocks row = rows.get(name);
          if (row != null
              && isListedOrLater(newest, row)
              && !newest.isLoss()
              && !newest.isForgettable()) {
            rows.remove(name);
          }
        });
  }

  private static boolean isListedOrLater(DataClock stored, RowClocks row) {
    return !row.data().isAfter(stored.timestamp())
        || LockableVersion.isSameWrite(row.data(), stored.timestamp());
  }

  /// The request gives a loss record its name back, so that the status can show it.
  private void lost(ObjectPath path, VersionId version, int policy) throws InterruptedException {
    Headers selection =
        Selection.ALL
            .withVersion(Optional.of(version))
            .encode(Timestamp.of(turn.caller().at()), true);
    turn.cluster()
        .newestHead(
            turn.cluster().place(path, policy),
            BackendRequest.read(false, selection, path, policy, Turn.TRANSACTION))
        .discard();
    Kind kind = missing(path) == Kind.MISSING ? Kind.LOST : Kind.STATE_LOST;
    turn.tally()
        .name(turn.records(policy).name(path, version), FsckFinding.of(kind, path, version));
  }
}
