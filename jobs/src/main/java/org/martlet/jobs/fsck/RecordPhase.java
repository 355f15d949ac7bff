package org.martlet.jobs.fsck;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.clusterclient.scan.PolicyRecords;
import org.martlet.clusterclient.scan.RecordReplicas;
import org.martlet.clusterclient.scan.RecordWalk;
import org.martlet.common.model.Facet;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.RecordName;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.RecordHead;
import org.martlet.common.protocol.UploadNames;
import org.martlet.storageservice.content.ReadabilityCheck;
import org.martlet.storageservice.content.ReadabilityCheck.ByteVerifier;

/// Checks that each stored version is listed, and has its parts and fragments.
record RecordPhase(Turn turn) {
  void after(Position from) throws InterruptedException, ReplicaFault {
    for (int policy : turn.policiesFrom(from)) {
      Optional<RecordName> first =
          policy == from.policy() && !from.name().isEmpty()
              ? RecordName.parse(from.name()).next()
              : Optional.of(RecordName.of(ObjectHash.MIN));
      if (first.isPresent()) {
        PolicyRecords records = turn.records(policy);
        RecordWalk walk = new RecordWalk(records, first.get(), ObjectHash.MAX);
        for (List<RecordReplicas> page = walk.next(); !page.isEmpty(); page = walk.next()) {
          turn.budget().pay(page.size(), 0);
          turn.marks()
              .passed(
                  new Position(
                      Position.Phase.RECORDS, policy, "", "", page.getLast().name().toString(), ""),
                  check(records, page));
        }
      }
    }
  }

  private int check(PolicyRecords records, List<RecordReplicas> page)
      throws InterruptedException, ReplicaFault {
    Map<RecordName, RecordReplicas> stored =
        Maps.uniqueIndex(
            Iterables.filter(
                page,
                record ->
                    !record.newest().isForgettable() && record.name().facet() != Facet.CHOICE),
            RecordReplicas::name);
    List<RecordHead> heads =
        records.heads(stored.values()).stream()
            .filter(
                head ->
                    turn.order().scope().stream()
                        .allMatch(UploadNames.bucketOf(head.path())::equals))
            .toList();
    new ListedCheck(turn, records).check(heads);
    for (RecordReplicas record : stored.values()) {
      if (record.newest().isLoss()
          && turn.order().scope().isEmpty()
          && heads.stream().noneMatch(head -> head.record().equals(record.name()))
          && 2 * record.holders().size() > records.place(record.name().hash()).replicas()) {
        turn.tally().add(Tally.nameless(record.name()));
      }
    }
    // Parts are checked with their manifests, under the names that users know.
    List<RecordHead> live =
        heads.stream()
            .filter(head -> !head.row().deleted() && UploadNames.ownerOf(head.account()).isEmpty())
            .toList();
    ByteVerifier bytes = turn.order().bytes() ? new StoredBytesCheck(turn) : ByteVerifier.NONE;
    new ReadabilityCheck(turn.devices(), turn.caller(), bytes, Long.MAX_VALUE)
        .of(records, live, stored)
        .forEach((head, kind) -> turn.tally().add(kind, head));
    return heads.size();
  }
}
