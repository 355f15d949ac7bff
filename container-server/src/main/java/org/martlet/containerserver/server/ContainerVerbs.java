package org.martlet.containerserver.server;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.martlet.common.disk.SpaceUse;
import org.martlet.common.http.Body;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpDate;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.PathHasher;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.KnownName;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.ListingRow;
import org.martlet.common.protocol.Refused;
import org.martlet.common.protocol.Reserves;
import org.martlet.common.protocol.RowClocks;
import org.martlet.common.protocol.S3Rows;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.UpdateBatch;
import org.martlet.containerserver.listing.Containers;
import org.martlet.containerserver.listing.ListingFault;
import org.martlet.containerserver.listing.ListingOutcome;
import org.martlet.containerserver.listing.ListingQuery;
import org.martlet.containerserver.listing.ListingState;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.listing.row.ListingInfo;
import org.martlet.containerserver.listing.row.MetadataUpdate;
import org.martlet.containerserver.listing.row.Totals;
import org.martlet.containerserver.server.device.Answers;
import org.martlet.containerserver.server.device.ListingDevice;
import org.martlet.containerserver.server.device.ListingFormat;
import org.martlet.containerserver.server.device.ListingRings;
import org.martlet.containerserver.server.report.AccountReporter;
import org.martlet.containerserver.server.report.LateRows;

/// The verbs of the container service.
///
/// - Source: `docs/internals/protocol/listings.md`.
final class ContainerVerbs implements Verbs {
  private static final Set<String> METHODS = Set.of("PUT", "POST", "DELETE", "HEAD", "GET");
  private static final Set<String> KEPT =
      Set.of(
          "x-container-read", "x-container-write", "x-container-sync-key", "x-container-sync-to");

  private final PathHasher hasher;
  private final StoragePolicies policies;
  private final AccountReporter reporter;
  private final LateRows late;
  private final int listingLimit;
  private final ListingAnswer listings;
  private final Batches<UpdateBatch.RowUpdate, Containers.Rows> batches;

  ContainerVerbs(
      PathHasher hasher,
      ListingRings rings,
      StoragePolicies policies,
      AccountReporter reporter,
      LateRows late,
      int listingLimit,
      ListingAnswer listings) {
    this.hasher = hasher;
    this.policies = policies;
    this.reporter = reporter;
    this.late = late;
    this.listingLimit = listingLimit;
    this.listings = listings;
    this.batches = new Batches<>(new RowBatches(hasher, rings));
  }

  @Override
  public Set<String> methods() {
    return METHODS;
  }

  @Override
  public CompletableFuture<Response> answer(Call call) throws ListingFault {
    ObjectPath path = call.path();
    if (path.container() == null) {
      throw new Refused(400, "Invalid path: no container");
    }
    if (path.object() != null) {
      return switch (call.method()) {
        case "PUT", "DELETE" -> putRow(call);
        default -> throw new Refused(400, "Invalid path: an object can only be PUT or DELETEd");
      };
    }
    if (call.device().online().store().closed().contains(path)) {
      throw Answers.lost(
          "The container is closed, because its settings are lost: see martlet fsck");
    }
    ListingId id = ListingId.of(path, hasher);
    return switch (call.method()) {
      case "PUT" -> put(call, id);
      case "POST" -> post(call, id);
      case "DELETE" -> delete(call, id);
      case "HEAD" -> CompletableFuture.completedFuture(headWithSpace(call, id));
      default -> CompletableFuture.completedFuture(get(call, id));
    };
  }

  private static Containers containers(Call call) {
    return call.device().online().containers();
  }

  private CompletableFuture<Response> put(Call call, ListingId id) {
    call.device().checkSpace(call.path(), SpaceUse.METADATA);
    RequestFields fields = call.fields();
    OptionalInt asked = fields.policy(BackendHeaders.POLICY_INDEX, policies);
    int otherwise =
        fields.policy(BackendHeaders.POLICY_DEFAULT, policies).orElse(policies.byDefault().index());
    MetadataUpdate metadata = fields.metadata("container", KEPT);
    return containers(call)
        .put(id, asked, otherwise, metadata)
        .thenCompose(outcome -> reported(call, id, outcome, putAnswer(outcome)));
  }

  private static Response putAnswer(ListingOutcome outcome) {
    return switch (outcome) {
      case ListingOutcome.Created created ->
          Response.empty(201, policyHeader(created.policy()).set(BackendHeaders.CREATED, "true"));
      case ListingOutcome.Updated updated -> Response.empty(202, policyHeader(updated.policy()));
      default -> throw refusal(outcome);
    };
  }

  private static Headers policyHeader(int policy) {
    return Headers.of(BackendHeaders.POLICY_INDEX, Integer.toString(policy));
  }

  /// Reports to the account at once, unless the sender sees to that. The answer waits for the
  /// report within the time limit, and is 404 if there is no such account.
  private CompletableFuture<Response> reported(
      Call call, ListingId id, ListingOutcome outcome, Response answer) {
    if (outcome instanceof ListingOutcome.Updated
        || call.fields().isTrue(BackendHeaders.TELLS_ACCOUNT)) {
      return CompletableFuture.completedFuture(answer);
    }
    return reporter
        .reportNow(call.device(), id)
        .thenApply(
            result -> {
              if (result == AccountReporter.Result.NO_ACCOUNT) {
                throw Answers.notFound(new Headers());
              }
              return answer;
            });
  }

  private CompletableFuture<Response> post(Call call, ListingId id) {
    RequestFields fields = call.fields();
    MetadataUpdate metadata = fields.metadata("container", KEPT);
    call.device().checkSpace(call.path(), spaceUse(metadata.values()));
    return containers(call)
        .post(id, metadata, !fields.isTrue(BackendHeaders.NO_TIMESTAMP_UPDATE))
        .thenApply(
            outcome -> {
              if (outcome instanceof ListingOutcome.Updated) {
                return Response.empty(204);
              }
              throw refusal(outcome);
            });
  }

  /// A full disk takes the steps of a container's deletion, lifecycle rules, and the removal of
  /// settings, such as that of an archive which holds up deletions.
  private static SpaceUse spaceUse(Map<String, String> settings) {
    return settings.entrySet().stream()
        .map(setting -> spaceUse(setting.getKey(), setting.getValue()))
        .min(Comparator.naturalOrder())
        .orElse(SpaceUse.METADATA);
  }

  private static SpaceUse spaceUse(String name, String value) {
    if (FieldName.startsWith(name, ListingAttributes.CLOSING)) {
      return SpaceUse.CLEANUP;
    }
    boolean mayFree = value.isEmpty() || name.equalsIgnoreCase(ListingAttributes.LIFECYCLE);
    return mayFree ? SpaceUse.MARKER : SpaceUse.METADATA;
  }

  private CompletableFuture<Response> delete(Call call, ListingId id) {
    call.device().checkSpace(call.path(), SpaceUse.DELETION);
    return containers(call)
        .delete(id, call.fields().timestamp())
        .thenCompose(
            outcome -> {
              if (outcome instanceof ListingOutcome.Deleted deleted) {
                Response answer = deleted.existed() ? Response.empty(204) : notFoundResponse();
                return reported(call, id, outcome, answer);
              }
              throw refusal(outcome);
            });
  }

  private static Response notFoundResponse() {
    return Answers.notFound(new Headers()).response(true);
  }

  private static Refused refusal(ListingOutcome outcome) {
    return switch (outcome) {
      case ListingOutcome.TooMuchMetadata much -> new Refused(400, much.why());
      case ListingOutcome.Missing missing -> Answers.notFound(new Headers());
      case ListingOutcome.NotEmpty notEmpty -> Answers.conflict(new Headers());
      case ListingOutcome.Superseded superseded -> Answers.conflict(new Headers());
      case ListingOutcome.WrongPolicy wrong -> Answers.conflict(policyHeader(wrong.policy()));
      case ListingOutcome.RecentlyDeleted deleted -> new Refused(403, "Recently deleted");
      case ListingOutcome.Created created -> throw unexpected(outcome);
      case ListingOutcome.Updated updated -> throw unexpected(outcome);
      case ListingOutcome.Deleted deleted -> throw unexpected(outcome);
    };
  }

  private static IllegalStateException unexpected(ListingOutcome outcome) {
    return new IllegalStateException("not a refusal: " + outcome);
  }

  private Response headWithSpace(Call call, ListingId id) throws ListingFault {
    if (call.fields().get(BackendHeaders.TELL_FULL) == null || call.device().takesRows()) {
      return head(call, id);
    }
    Response response;
    try {
      response = head(call, id);
    } catch (Refused missing) {
      response = missing.response();
    }
    Reserves.markFull(response.headers());
    return response;
  }

  private Response head(Call call, ListingId id) throws ListingFault {
    ListingFormat format = call.format();
    ListingState state = containers(call).state(id);
    Headers headers =
        Answers.withClocks(
            call.fields().get(BackendHeaders.CLOCKS_OF), state, existing(call, state));
    ListingAnswer.addSpanDigest(call, id, listingLimit, headers);
    return Response.empty(204, headers.set("Content-Type", format.contentType()));
  }

  private Response get(Call call, ListingId id) throws ListingFault {
    RequestFields fields = call.fields();
    ListingFormat format = call.format();
    OptionalInt policy = fields.policy(BackendHeaders.POLICY_INDEX, policies);
    ListingQuery query =
        call.query().listing(listingLimit, true, fields.allowsReservedNames(), policy);
    if ("shard".equalsIgnoreCase(fields.get(BackendHeaders.RECORD_TYPE))) {
      return noShards(existing(call, containers(call).state(id)));
    }
    if (call.query().get(KnownName.PARAMETER) != null) {
      return listings.of(
          containers(call).knownNames(id, query, call.query().get("versions") != null),
          ListingWriter.knownNames(),
          state -> listed(call, state, policy),
          call);
    }
    if (call.query().get(RowClocks.PARAMETER) != null) {
      return listings.of(
          containers(call).allRows(id, query, call.query().versionMarker()),
          ListingWriter.rowClocks(),
          state -> listed(call, state, policy),
          call);
    }
    boolean isForS3 = S3Rows.TYPE.equals(fields.get(BackendHeaders.ROW_FORM));
    if (call.query().get("versions") != null) {
      boolean foreign = fields.isTrue(BackendHeaders.FOREIGN_IDS);
      var inJson =
          call.query().get(KnownName.OWN_ID) != null
              ? ListingWriter.versionsWithBothIds(id.path())
              : ListingWriter.versions(id.path(), foreign);
      return listings.of(
          containers(call).versions(id, query, call.query().versionMarker()),
          isForS3 ? ListingWriter.s3(foreign ? S3Views::withForeignId : S3Views::version) : inJson,
          state -> listed(call, state, policy),
          call);
    }
    var forSwift =
        format == ListingFormat.JSON && call.query().get("details") != null
            ? ListingWriter.detailed(id.path())
            : ListingWriter.objects(format, id.path());
    return listings.of(
        containers(call).list(id, query),
        isForS3 ? ListingWriter.s3(S3Views::current) : forSwift,
        state -> listed(call, state, policy),
        call);
  }

  private Headers listed(Call call, ListingState state, OptionalInt policy) {
    Headers headers = existing(call, state);
    headers.set(BackendHeaders.RECORD_TYPE, "object");
    return headers.set(
        BackendHeaders.RECORD_POLICY_INDEX,
        policy.isPresent()
            ? Integer.toString(policy.getAsInt())
            : headers.getOr(BackendHeaders.POLICY_INDEX, "0"));
  }

  /// Containers are never sharded here, so the list of shard ranges that Swift's proxy may request
  /// is empty.
  private static Response noShards(Headers headers) {
    headers.set(BackendHeaders.RECORD_TYPE, "shard");
    headers.set("Content-Type", ListingFormat.JSON.contentType());
    return new Response(200, headers, Body.of("[]".getBytes(StandardCharsets.US_ASCII)));
  }

  /// The headers of a container that exists; on request, also of one that has only lost writes.
  ///
  /// @throws Refused 404 with the clocks, if it does not exist
  private Headers existing(Call call, ListingState state) {
    @Nullable ListingInfo info = state.info();
    boolean isShown =
        state.exists()
            || (call.fields().isTrue(BackendHeaders.SHOW_DELETED) && !late.areHiddenIn(state));
    if (info == null || !isShown) {
      throw Answers.notFound(clocks(info, state.totals()));
    }
    Headers headers = clocks(info, state.totals());
    Totals.OfPolicy counts = state.totals().of(info.policy());
    headers.set("X-Container-Object-Count", counts.objects());
    headers.set("X-Container-Bytes-Used", counts.bytes());
    headers.set("X-Timestamp", info.created().normal());
    headers.set("X-PUT-Timestamp", info.put().normal());
    headers.set(BackendHeaders.SHARDING_STATE, "unsharded");
    headers.set("Last-Modified", HttpDate.format(info.put().secondsRoundedUp()));
    Answers.addMetadata(info, headers);
    Answers.addRows(info, state.totals(), headers);
    return headers;
  }

  private static Headers clocks(@Nullable ListingInfo info, Totals totals) {
    Timestamp created = info == null ? Timestamp.ZERO : info.created();
    Timestamp put = info == null ? Timestamp.ZERO : info.put();
    Timestamp deleted = info == null ? Timestamp.ZERO : info.deleted();
    Timestamp changed = info == null ? Timestamp.ZERO : info.statusChanged(totals);
    return Headers.of(
            BackendHeaders.STORED_TIMESTAMP,
            created.internal(),
            BackendHeaders.PUT_TIMESTAMP,
            put.internal(),
            BackendHeaders.DELETE_TIMESTAMP,
            deleted.internal(),
            BackendHeaders.STATUS_CHANGED_AT,
            changed.internal())
        .set(BackendHeaders.POLICY_INDEX, info == null ? 0 : info.policy());
  }

  private CompletableFuture<Response> putRow(Call call) {
    boolean deleted = call.method().equals("DELETE");
    call.device().checkSpace(call.path(), deleted ? SpaceUse.DELETION : SpaceUse.METADATA);
    RequestFields fields = call.fields();
    int policy = fields.policy(BackendHeaders.POLICY_INDEX, policies).orElse(0);
    ListingRow row = row(call.path(), fields, deleted, policy);
    ObjectPath container = containerOf(call.path());
    OptionalInt create =
        autoCreates(container.account(), fields.get(BackendHeaders.AUTO_CREATE))
            ? OptionalInt.of(policy)
            : OptionalInt.empty();
    Containers.Rows rows =
        new Containers.Rows(ListingId.of(container, hasher), List.of(row), create);
    return containers(call)
        .merge(List.of(rows))
        .thenApply(
            known -> {
              if (!known.getFirst()) {
                throw Answers.notFound(new Headers());
              }
              return Response.empty(deleted ? 204 : 201);
            });
  }

  private static ObjectPath containerOf(ObjectPath path) {
    return new ObjectPath(path.account(), path.container(), null);
  }

  private static ListingRow row(
      ObjectPath path, RequestFields fields, boolean deleted, int policy) {
    String name = String.valueOf(path.object());
    Timestamp data = fields.timestamp();
    if (deleted) {
      return new ListingRow(name, data, data, data, true, 0, "", "", policy);
    }
    Timestamp type = fields.timestampOr("X-Content-Type-Timestamp", data);
    Timestamp metadata = fields.timestampOr("X-Meta-Timestamp", type);
    return new ListingRow(
        name,
        data,
        type,
        metadata,
        false,
        fields.number("X-Size"),
        fields.text("X-Etag"),
        fields.text("X-Content-Type"),
        policy);
  }

  /// Swift's rule: an explicit request decides. Otherwise, accounts that begin with a dot are
  /// created, except for those with shards.
  static boolean autoCreates(String account, @Nullable String wish) {
    if (wish != null && !wish.isEmpty()) {
      return Query.isTrue(wish);
    }
    return account.startsWith(".") && !account.startsWith(".shards_");
  }

  @Override
  public CompletableFuture<Response> update(ListingDevice device, byte[] batch)
      throws ListingFault {
    return batches.take(device, batch);
  }
}
