package org.martlet.objectserver.server.fragment;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.FragmentDigest;
import org.martlet.common.fragment.FragmentLists;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.fragment.FragmentsHere;
import org.martlet.common.fragment.ListedFragment;
import org.martlet.common.http.Body;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.Headers;
import org.martlet.common.http.RangeSelection;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.PartitionId;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.Refused;
import org.martlet.common.replication.HashRange;
import org.martlet.objectserver.server.device.BodyLayout;
import org.martlet.objectserver.server.object.ResponseBodies;
import org.martlet.objectserver.server.peer.PeerAnswers;
import org.martlet.objectserver.server.peer.ReplicationQuery;
import org.martlet.objectserver.state.FragmentRecords;
import org.martlet.objectserver.store.OpenBody;
import org.martlet.objectserver.store.StoreFault;
import org.martlet.objectserver.store.StoredObject;

/// Reads fragments, their descriptions, names and digests.
///
/// - Threads: the device's.
record FragmentReads(FragmentHomes homes, ResponseBodies bodies) {
  private static final int MAX_ITEMS = FragmentLists.MAX_ITEMS;

  Response get(FragmentCall call) throws StoreFault {
    FragmentName name = call.query().parsed("name", FragmentName::parse);
    OpenBody open =
        call.store()
            .openBody(call.key(name))
            .orElseThrow(() -> new Refused(404, "The device has no such fragment"));
    long size = open.size();
    Headers headers = new Headers();
    RangeSelection selection =
        RangeSelection.of(call.server().request().headers().get("Range"), size);
    boolean isWhole = selection instanceof RangeSelection.Whole;
    ByteRange range;
    if (isWhole && size > 0) {
      range = new ByteRange(0, size);
    } else if (selection instanceof RangeSelection.Parts parts && parts.ranges().size() == 1) {
      range = parts.ranges().getFirst();
      headers.set("Content-Range", range.contentRange(size));
    } else {
      open.close();
      return isWhole
          ? Response.empty(200, withChecksum(headers, open))
          : Response.text(416, "Ask for one range of " + size + " bytes\n");
    }
    OpenBody read = new OpenFragment(open, call.holds(), name);
    Body body =
        bodies.withChecksums(call.server(), call.device(), read, BodyLayout.of(range), headers);
    return new Response(isWhole ? 200 : 206, withChecksum(headers, open), body);
  }

  private static Headers withChecksum(Headers headers, OpenBody begun) {
    return headers.set(BackendHeaders.CRC32C, HexFormat.of().toHexDigits(begun.crc32c()));
  }

  Response look(FragmentCall call) throws StoreFault {
    BodyName body = call.query().parsed("name", BodyName::parse);
    List<Integer> indexes = new ArrayList<>();
    Optional<FragmentsHere.Described> described = Optional.empty();
    for (ListedFragment listed : call.store().fragments(call.policy(), body)) {
      Optional<FragmentsHere.Described> found = describe(call, listed.name());
      if (found.isPresent()) {
        indexes.add(listed.name().index());
        described = found;
      }
    }
    return Response.empty(
        204, new FragmentsHere(indexes, homes.index(call, body.hash()), described).headers());
  }

  private static Optional<FragmentsHere.Described> describe(FragmentCall call, FragmentName name)
      throws StoreFault {
    try {
      return call.store()
          .read(call.key(name))
          .map(StoredObject::record)
          .flatMap(
              record ->
                  FragmentRecords.body(record)
                      .map(body -> new FragmentsHere.Described(record.path(), body)));
    } catch (StoreFault.Damaged quarantined) {
      return Optional.empty();
    }
  }

  Response list(FragmentCall call) throws StoreFault {
    ReplicationQuery query = call.query();
    HashRange range =
        query.parsed("to", to -> new HashRange(query.hash("from"), ObjectHash.parse(to)));
    return list(call, List.of(range));
  }

  Response list(FragmentCall call, List<HashRange> ranges) throws StoreFault {
    ReplicationQuery query = call.query();
    Optional<FragmentName> after =
        query.text("after") == null
            ? Optional.empty()
            : Optional.of(query.parsed("after", FragmentName::parse));
    int limit = (int) query.number("limit", 1, MAX_ITEMS);
    for (int i = 1; i < ranges.size(); i++) {
      if (ranges.get(i - 1).last().compareTo(ranges.get(i).first()) >= 0) {
        throw new Refused(400, "The ranges overlap, or are not in ascending order");
      }
    }
    List<ListedFragment> page = new ArrayList<>();
    for (int i = 0; i < ranges.size() && page.size() < limit; i++) {
      page.addAll(call.store().fragments(call.policy(), ranges.get(i), after, limit - page.size()));
    }
    return PeerAnswers.of(FragmentLists.LISTED.encode(page));
  }

  Response digests(FragmentCall call) throws StoreFault {
    int partPower = call.query().partPower();
    int first = (int) call.query().number("first", 0, (1L << partPower) - 1);
    return answer(
        call.store()
            .fragmentDigests(call.policy(), partPower, from -> Math.max(from, first), MAX_ITEMS));
  }

  Response digests(FragmentCall call, List<PartitionId> partitions) throws StoreFault {
    int partPower = call.query().partPower();
    TreeSet<Integer> wanted = new TreeSet<>();
    partitions.forEach(partition -> wanted.add(partition.value()));
    if (!wanted.isEmpty() && wanted.last() >>> partPower != 0) {
      throw new Refused(400, "There is no partition " + wanted.last());
    }
    return answer(
        call.store()
            .fragmentDigests(
                call.policy(),
                partPower,
                from -> Objects.requireNonNullElse(wanted.ceiling(from), -1),
                FragmentLists.MAX_DIGESTS));
  }

  private static Response answer(List<FragmentDigest> digests) {
    return PeerAnswers.of(FragmentLists.DIGESTS.encode(digests));
  }
}
