package org.martlet.replicator.run.http;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.RecordName;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.Standing;
import org.martlet.common.replication.ForgetItem;
import org.martlet.common.replication.FrameHead;
import org.martlet.common.replication.HashList;
import org.martlet.common.replication.MergeResult;
import org.martlet.common.replication.NameList;
import org.martlet.common.replication.RecordEntry;
import org.martlet.common.replication.RecordList;
import org.martlet.common.replication.RecordRange;
import org.martlet.common.work.Page;
import org.martlet.replicator.plan.RecordPage;
import org.martlet.replicator.run.ObjectReplica;
import org.martlet.replicator.run.RecordFrame;

/// The objects of one policy on a device, over HTTP.
///
/// - Source: docs/internals/protocol/replication.md.
public final class HttpObjectReplica extends HttpReplica implements ObjectReplica {
  /// The longest answer to a fetch: the device stops after 8 MiB, and may then add one more frame.
  private static final int MAX_FETCH = 16 << 20;

  private final int policy;

  /// The end of the query of a merge.
  private final String role;

  public HttpObjectReplica(DeviceCalls calls, int policy) {
    this(calls, policy, "");
  }

  private HttpObjectReplica(DeviceCalls calls, int policy, String role) {
    super(calls, policy);
    this.policy = policy;
    this.role = role;
  }

  @Override
  public ObjectReplica asStandIn() {
    return new HttpObjectReplica(calls(), policy, "&stand_in=true");
  }

  @Override
  public Listed records(RecordRange range, int limit) throws ReplicaFault {
    return calls()
        .get(
            recordsPath(range, limit),
            RecordList.MAX_BYTES,
            answer -> {
              RecordPage page = page(range, limit, answer);
              return new Listed(
                  page, answer.isPrimary(), Standing.of(answer.headers()) == Standing.VOTER);
            });
  }

  @Override
  public String mark() throws ReplicaFault {
    return calls()
        .get(
            path("/replication/mark"),
            0,
            answer -> answer.headers().getOr(BackendHeaders.MARK, ""));
  }

  @Override
  public Page<RecordEntry> tombstones(
      Timestamp since, Timestamp before, String mark, Optional<String> from, int limit)
      throws ReplicaFault {
    return calls()
        .get(
            path("/replication/tombstones", "before", before.internal(), "mark", mark)
                + "&since="
                + since.internal()
                + "&limit="
                + limit
                + "&from="
                + from.orElse(""),
            RecordList.MAX_BYTES,
            answer ->
                Page.of(
                    RecordList.decode(answer.body()),
                    Optional.ofNullable(answer.headers().get(BackendHeaders.NEXT_TOMBSTONE))));
  }

  @Override
  public List<ObjectHash> containers(List<RecordName> names) throws ReplicaFault {
    return calls()
        .post(
            path("/replication/containers"),
            NameList.encode(names),
            HashList.MAX_BYTES,
            answer -> HashList.decode(answer.body()));
  }

  private String recordsPath(RecordRange range, int limit) {
    RecordName until = range.until();
    // The last hash alone ends a range that stops before an object's own record.
    String end = until == null || until.isOwn() ? "" : "&until=" + until;
    return path(
            "/replication/records",
            "from",
            range.first().toString(),
            "to",
            range.lastHash().toString(),
            "limit",
            Integer.toString(limit))
        + end;
  }

  /// If a device has more in the range than it lists, it says where to continue. If a full list
  /// does not say this, it counts only up to its last entry.
  private static RecordPage page(RecordRange asked, int limit, DeviceCalls.Answer answer) {
    List<RecordEntry> entries = RecordList.decode(answer.body());
    if (entries.size() > limit) {
      throw new IllegalArgumentException(entries.size() + " entries, limit " + limit);
    }
    RecordRange seen = seen(asked, answer);
    RecordName behind =
        entries.size() == limit
            ? entries.getLast().hash().next().map(RecordName::of).orElse(null)
            : null;
    boolean isCut = seen.equals(asked) && behind != null && asked.contains(behind);
    return new RecordPage(isCut ? asked.upTo(behind) : seen, entries);
  }

  /// The part of the range that an answer covers, which may have been cut off.
  private static RecordRange seen(RecordRange asked, DeviceCalls.Answer answer) {
    String next = answer.headers().get(BackendHeaders.NEXT_HASH);
    if (next == null) {
      return asked;
    }
    return asked.upTo(RecordName.parse(next));
  }

  @Override
  public List<RecordFrame> fetch(List<RecordName> names) throws ReplicaFault {
    return calls()
        .post(
            path("/replication/fetch", "max_body", Long.toString(MAX_BATCHED_BODY)),
            NameList.encode(names),
            MAX_FETCH,
            answer -> checked(FrameReader.read(answer.body()), names));
  }

  /// The frames, if they are some of the requested ones, in their order.
  private static List<RecordFrame> checked(List<RecordFrame> frames, List<RecordName> asked) {
    Set<RecordName> seen = new HashSet<>();
    int at = 0;
    for (RecordFrame frame : frames) {
      RecordName name = frame.head().name();
      while (at < asked.size() && !asked.get(at).equals(name)) {
        at++;
      }
      if (at == asked.size() || !seen.add(name)) {
        throw new IllegalArgumentException("a record was not asked for: " + name);
      }
    }
    return frames;
  }

  @Override
  public List<MergeResult> merge(List<RecordFrame> frames) throws ReplicaFault {
    Body body = Bodies.joined(frames.stream().map(RecordFrame::bytes).toList());
    String target = "/" + calls().device() + path("/replication/merge") + role;
    Response response =
        calls().send(body.length(), new Request("POST", target, new Headers(), body));
    return calls()
        .decoded(response, MergeResult.MAX_BYTES, answer -> results(answer, frames.size()));
  }

  private static List<MergeResult> results(DeviceCalls.Answer answer, int expected) {
    List<MergeResult> results = MergeResult.decode(answer.body());
    if (results.size() != expected) {
      throw new IllegalArgumentException(results.size() + " results for " + expected + " records");
    }
    return results;
  }

  @Override
  public Optional<Copied> copyFrom(ObjectReplica source, RecordName name) throws ReplicaFault {
    if (!(source instanceof HttpObjectReplica from)) {
      throw new IllegalArgumentException("a record is copied between devices reached over HTTP");
    }
    Optional<RecordStream> opened = from.open(name);
    if (opened.isEmpty()) {
      return Optional.empty();
    }
    try (RecordStream stream = opened.get()) {
      return send(stream, name);
    }
  }

  private Optional<Copied> send(RecordStream stream, RecordName name) throws ReplicaFault {
    FrameHead head = stream.head();
    try {
      Response response =
          calls().put(path("/replication/record", "hash", name.toString()) + role, stream.body());
      MergeResult result =
          calls().decoded(response, MergeResult.MAX_BYTES, answer -> results(answer, 1).getFirst());
      return Optional.of(new Copied(head, result));
    } catch (ReplicaFault e) {
      if (stream.hasFailed()) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /// One record as a stream, after its head was read; empty if the device does not have it.
  private Optional<RecordStream> open(RecordName name) throws ReplicaFault {
    String path = path("/replication/record", "hash", name.toString());
    Response response = calls().get(path);
    if (response.status() == 404) {
      response.body().close();
      return Optional.empty();
    }
    return Optional.of(RecordStream.open(calls(), calls().successful(response), name));
  }

  @Override
  public List<ForgetItem.Outcome> forget(Reason reason, List<ForgetItem> items)
      throws ReplicaFault {
    String why =
        switch (reason) {
          case DROPPED -> "dropped";
          case PURGED -> "purged";
          case LAPSED -> "lapsed";
          case BODY_GONE -> "body-gone";
          case OUTVOTED -> "outvoted";
          case IF_BODY_GONE -> "if-body-gone";
        };
    return calls()
        .post(
            path("/replication/forget", "reason", why),
            ForgetItem.encode(items),
            ForgetItem.MAX_BYTES,
            answer -> {
              List<ForgetItem.Outcome> outcomes = ForgetItem.decodeOutcomes(answer.body());
              if (outcomes.size() != items.size()) {
                throw new IllegalArgumentException(
                    outcomes.size() + " outcomes for " + items.size() + " records");
              }
              return outcomes;
            });
  }
}
