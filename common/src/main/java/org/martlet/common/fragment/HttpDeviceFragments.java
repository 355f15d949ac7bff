package org.martlet.common.fragment;

import com.google.common.collect.Lists;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.PartitionId;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.peer.PolledQueue;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.CodedBody;
import org.martlet.common.replication.HashRange;
import org.martlet.common.replication.ItemList;

/// The fragments of a device, over HTTP and within the budget of its calls. The caller pays for the
/// bytes of fragments itself.
public final class HttpDeviceFragments implements DeviceFragments {
  private static final int MAX_ITEMS = FragmentLists.MAX_ITEMS;

  private final DeviceCalls calls;

  public HttpDeviceFragments(DeviceCalls calls) {
    this.calls = calls;
  }

  private FragmentRequests to(int policy) {
    return new FragmentRequests(calls.device(), policy);
  }

  @Override
  public List<FragmentDigest> digests(int policy, int partPower) throws ReplicaFault {
    List<FragmentDigest> all = new ArrayList<>();
    long first = 0;
    while (first < 1L << partPower) {
      Request request =
          to(policy).ask("GET", "digests", "&part_power=" + partPower + "&first=" + first);
      List<FragmentDigest> page = items(request, FragmentLists.DIGESTS, FragmentLists.MAX_DIGESTS);
      all.addAll(page);
      if (page.size() < MAX_ITEMS) {
        break;
      }
      check(page.getLast().partition().value() >= first, "its digests do not advance");
      first = page.getLast().partition().value() + 1L;
    }
    return all;
  }

  @Override
  public List<FragmentDigest> digests(int policy, int partPower, Collection<PartitionId> partitions)
      throws ReplicaFault {
    List<FragmentDigest> all = new ArrayList<>();
    for (List<PartitionId> some :
        Lists.partition(List.copyOf(new TreeSet<>(partitions)), MAX_ITEMS)) {
      Request request =
          to(policy)
              .post("digests", "&part_power=" + partPower, FragmentLists.PARTITIONS.encode(some));
      all.addAll(items(request, FragmentLists.DIGESTS, FragmentLists.MAX_DIGESTS));
    }
    return all;
  }

  @Override
  public List<ListedFragment> list(
      int policy, HashRange range, Optional<FragmentName> after, int limit) throws ReplicaFault {
    String query =
        "&from="
            + range.first()
            + "&to="
            + range.last()
            + "&limit="
            + limit
            + after.map(name -> "&after=" + name).orElse("");
    List<ListedFragment> page =
        items(to(policy).ask("GET", "list", query), FragmentLists.LISTED, limit);
    return checked(page, List.of(range), after);
  }

  @Override
  public List<ListedFragment> listAll(
      int policy, List<HashRange> ranges, Optional<FragmentName> after, int limit)
      throws ReplicaFault {
    String query = "&limit=" + limit + after.map(name -> "&after=" + name).orElse("");
    Request request = to(policy).post("list", query, FragmentLists.RANGES.encode(ranges));
    return checked(items(request, FragmentLists.LISTED, limit), ranges, after);
  }

  private List<ListedFragment> checked(
      List<ListedFragment> page, List<HashRange> ranges, Optional<FragmentName> after)
      throws ReplicaFault {
    FragmentName before = after.orElse(null);
    int range = 0;
    for (ListedFragment listed : page) {
      FragmentName name = listed.name();
      while (range < ranges.size() && !ranges.get(range).contains(name.body().hash())) {
        range++;
      }
      check(
          range < ranges.size() && (before == null || before.compareTo(name) < 0),
          "its fragments are not those of the page asked for");
      before = name;
    }
    return page;
  }

  @Override
  public FragmentsHere look(int policy, BodyName body) throws ReplicaFault {
    return calls.decoded(
        send(to(policy).look(body)), 0, answer -> FragmentsHere.in(answer.headers()));
  }

  @Override
  public Optional<Body> read(int policy, FragmentName name) throws ReplicaFault {
    Response response = send(to(policy).get(name));
    if (endsWith(404, response)) {
      return Optional.empty();
    }
    return Optional.of(calls.successful(response).body());
  }

  @Override
  public boolean write(ObjectPath owner, CodedBody body, int index, Body bytes)
      throws ReplicaFault {
    Request put = to(body.policy()).put(owner, body, index, bytes);
    put.headers().set(BackendHeaders.REPLICATION, "true");
    Response response = calls.send(0, put);
    if (endsWith(422, response)) {
      return false;
    }
    calls.readAll(calls.successful(response), 0);
    return true;
  }

  @Override
  public void readPage(int policy, List<FragmentName> names, PageParser.Sink sink)
      throws ReplicaFault {
    Response response = send(to(policy).post("read", "", FragmentLists.NAMES.encode(names)));
    try {
      parse(calls.successful(response).body(), new PageParser(sink));
    } catch (IllegalArgumentException e) {
      throw calls.fault(ReplicaFault.Kind.PROTOCOL, "its page is invalid: " + e.getMessage());
    }
  }

  private void parse(Body page, PageParser parser) throws ReplicaFault {
    try (page) {
      page.allowLongChunks();
      for (Chunk chunk = calls.await(page.next());
          chunk.size() > 0;
          chunk = calls.await(page.next())) {
        try {
          parser.accept(chunk.bytes());
        } finally {
          chunk.release();
        }
      }
      parser.end();
    }
  }

  @Override
  public List<Boolean> writePage(int policy, List<FragmentFrame.Whole> page) throws ReplicaFault {
    List<ByteBuffer> pieces = new ArrayList<>();
    for (FragmentFrame.Whole one : page) {
      pieces.add(ByteBuffer.wrap(one.frame().head()));
      pieces.add(ByteBuffer.wrap(one.bytes()));
    }
    Request request = to(policy).post("write", "", Bodies.joined(pieces));
    List<Boolean> stored = items(calls.send(0, request), FragmentLists.STORED, page.size());
    check(stored.size() == page.size(), "it has no result for some fragments");
    return stored;
  }

  @Override
  public List<DropResult> dropGarbage(int policy, List<BodyName> bodies) throws ReplicaFault {
    return each(policy, "garbage", FragmentLists.BODIES, bodies, FragmentLists.DROPS);
  }

  @Override
  public List<Integer> pin(int policy, List<BodyName> bodies) throws ReplicaFault {
    return each(policy, "pin", FragmentLists.BODIES, bodies, FragmentLists.INDEXES);
  }

  @Override
  public List<DropResult> dropHandedOver(int policy, List<FragmentName> names) throws ReplicaFault {
    return each(policy, "handed-over", FragmentLists.NAMES, names, FragmentLists.DROPS);
  }

  private <T, R> List<R> each(
      int policy, String what, ItemList<T> form, List<T> all, ItemList<R> result)
      throws ReplicaFault {
    List<R> results = new ArrayList<>();
    for (List<T> some : Lists.partition(all, MAX_ITEMS)) {
      List<R> told = items(to(policy).post(what, "", form.encode(some)), result, some.size());
      check(told.size() == some.size(), "it has no result for some items");
      results.addAll(told);
    }
    return results;
  }

  @Override
  public void hintMissed(int policy, List<FragmentName> names) throws ReplicaFault {
    for (List<FragmentName> some : Lists.partition(names, MAX_ITEMS)) {
      calls.readAll(calls.successful(send(to(policy).missed(some))), 0);
    }
  }

  @Override
  public List<FragmentHint> takeHints(int limit) throws ReplicaFault {
    return calls.poll(
        PolledQueue.FRAGMENT_HINTS,
        "POST",
        hints(limit),
        Math.toIntExact(FragmentLists.HINTS.bytes(limit)),
        answer -> FragmentLists.HINTS.decode(answer.body(), limit));
  }

  @Override
  public boolean hasNoNewHints(int limit) {
    return calls.isUnchanged(PolledQueue.FRAGMENT_HINTS, hints(limit));
  }

  private static String hints(int limit) {
    return FragmentRequests.PREFIX + "hints?limit=" + limit;
  }

  private <T> List<T> items(Request request, ItemList<T> form, int limit) throws ReplicaFault {
    return items(send(request), form, limit);
  }

  private <T> List<T> items(Response response, ItemList<T> form, int limit) throws ReplicaFault {
    return calls.decoded(
        response, Math.toIntExact(form.bytes(limit)), answer -> form.decode(answer.body(), limit));
  }

  private Response send(Request request) throws ReplicaFault {
    return calls.send(request.body().length(), request);
  }

  /// Closes the response if it has this status.
  private static boolean endsWith(int status, Response response) {
    if (response.status() == status) {
      response.body().close();
    }
    return response.status() == status;
  }

  private void check(boolean holds, String otherwise) throws ReplicaFault {
    if (!holds) {
      throw calls.fault(ReplicaFault.Kind.PROTOCOL, otherwise);
    }
  }

  @Override
  public String toString() {
    return calls.toString();
  }
}
