package org.martlet.background.segments;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.martlet.background.backend.Backends;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendNode;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.backend.Placement;
import org.martlet.clusterclient.listing.MajorityPages;
import org.martlet.clusterclient.object.PlainWriter;
import org.martlet.clusterclient.object.Refusal;
import org.martlet.clusterclient.object.Target;
import org.martlet.clusterclient.parts.AgreedHeads;
import org.martlet.clusterclient.parts.CopyStamps;
import org.martlet.clusterclient.parts.Ledger;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.QueueId;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.DeviceChange;
import org.martlet.common.protocol.DeviceCommand;
import org.martlet.common.protocol.LedgerMark;
import org.martlet.common.protocol.ListedRow;
import org.martlet.common.protocol.ListedRows;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.storageservice.container.ListingPart;
import tools.jackson.core.JacksonException;

/// The requests of this package, within the budget and with the faults of a service. Only primaries
/// count, whatever the storage policy's consistency.
///
/// - Threads: any; blocks.
final class PaidCluster {
  /// What the budget is charged for a request to a majority.
  static final int REQUESTS = 3;

  static final String TRANSACTION = "txsegments";

  private static final int PAGE = 1000;
  private static final int MAX_PAGE_BYTES = 32 << 20;

  private final Backends backends;
  private final AgreedHeads heads;
  private final MajorityPages pages;
  private final PlainWriter writer;
  private final TimestampSource timestamps;

  PaidCluster(Backends backends, TimestampSource timestamps) {
    this.backends = backends;
    this.heads = new AgreedHeads(backends.cluster());
    this.pages = MajorityPages.strict(backends.cluster());
    this.writer = new PlainWriter(backends.cluster(), timestamps, 1);
    this.timestamps = timestamps;
  }

  /// A step of the protocols that services share with proxies.
  interface Step<T> {
    T run() throws InterruptedException, Refusal;
  }

  /// @param subject for the message
  @CanIgnoreReturnValue
  static <T> T about(ObjectPath subject, Step<T> step) throws ReplicaFault {
    try {
      return step.run();
    } catch (Refusal refusal) {
      throw new ReplicaFault(
          ReplicaFault.Kind.UNAVAILABLE, subject + ": too few of its replicas agree", refusal);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ReplicaFault(ReplicaFault.Kind.STOPPED, subject + ": interrupted", e);
    }
  }

  /// What a majority shows of a record, also if it has expired.
  BackendAnswer head(Ledger.Name name, VersionId version) throws ReplicaFault {
    backends.paid(REQUESTS);
    return about(name.path(), () -> heads.answer(name, version, timestamps.next()));
  }

  /// See [CopyStamps#read].
  Timestamp stamp(String account) throws ReplicaFault {
    CopyStamps stamps = new CopyStamps(backends.paid(REQUESTS), timestamps);
    return about(ObjectPath.account(account), () -> stamps.read(account));
  }

  /// Asks one device, where a single replica is reason enough to keep something.
  ///
  /// @return a success, or 404
  static BackendAnswer ask(
      Backends backends, Placement placement, BackendNode node, BackendRequest request)
      throws ReplicaFault {
    Headers headers = request.headers().copy().set(BackendHeaders.ALLOW_RESERVED_NAMES, "true");
    BackendAnswer answer =
        backends.paid(1).members(placement).send(node, request.withHeaders(headers)).join();
    return usable(Backends.name(node.device()) + ": " + request.path(), answer);
  }

  /// See [PartStore#list].
  List<PartStore.Part> parts(LedgerMark mark, String after) throws ReplicaFault {
    String prefix = mark.upload() + "/";
    String query = ListingPart.first(PAGE).withPrefix(prefix).after(after).query();
    return page(
            mark.parts(),
            mark.partsPolicy(),
            query,
            row -> new PartStore.Part(row.name(), row.size(), row.modified()))
        .stream()
        .filter(part -> part.name().startsWith(prefix))
        .toList();
  }

  /// Empty if there is no such container.
  <T> List<T> page(ObjectPath container, int policy, String query, Function<ListedRow, T> form)
      throws ReplicaFault {
    backends.paid(REQUESTS);
    BackendRequest request =
        BackendRequest.of("GET", container, Backends.ofPolicy(policy), TRANSACTION)
            .withQuery(query);
    return rows(container, about(container, () -> pages.read(request, false)), form);
  }

  /// The rows of a page; none if there is no such listing.
  static <T> List<T> rows(ObjectPath listing, BackendAnswer page, Function<ListedRow, T> form)
      throws ReplicaFault {
    if (usable(listing.toString(), page).status() != 200) {
      page.discard();
      return List.of();
    }
    try {
      return ListedRows.page(page.body(), MAX_PAGE_BYTES).stream().map(form).toList();
    } catch (HttpFault | JacksonException | IllegalArgumentException e) {
      throw new ReplicaFault(
          ReplicaFault.Kind.UNAVAILABLE, listing + ": its listing cannot be read", e);
    }
  }

  /// Returns when a majority has the tombstone, or something later.
  void delete(Ledger.Name name, DeviceCommand command, Timestamp at) throws ReplicaFault {
    backends.paid(REQUESTS);
    boolean isPart = UploadNames.containerOfParts(name.path()).isPresent();
    Removal target =
        new Removal(
            name.path(), name.policy(), isPart ? List.of() : backends.mirrorsOf(name.path()));
    BackendAnswer answer =
        about(
            name.path(),
            () -> writer.copy(at, target, command, Optional.empty()).send(Body::empty));
    usable(name.path().toString(), answer).discard();
  }

  private static BackendAnswer usable(String subject, BackendAnswer answer) throws ReplicaFault {
    if (answer.isSuccess() || answer.status() == 404) {
      return answer;
    }
    answer.discard();
    throw new ReplicaFault(
        ReplicaFault.Kind.UNAVAILABLE, subject + ": the response is " + answer.status());
  }

  private record Removal(ObjectPath path, int policy, List<QueueId> mirrors) implements Target {
    @Override
    public Timestamp unique(Timestamp at) {
      return at;
    }

    @Override
    public BackendRequest request(DeviceChange change) {
      BackendRequest request =
          BackendRequest.of(change.withMirrors(mirrors), path, policy, TRANSACTION);
      request.headers().set(BackendHeaders.ALLOW_RESERVED_NAMES, "true");
      return request;
    }
  }
}
