package org.martlet.objectserver.server.fragment;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.martlet.common.erasure.BodyId;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.fragment.FragmentsHere.Described;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.PathHasher;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.BackendFields;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.CodedBody;
import org.martlet.common.protocol.Refused;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.objectserver.server.device.BodyBudget;
import org.martlet.objectserver.server.device.BodyReception;
import org.martlet.objectserver.server.device.ReadBuffers;
import org.martlet.objectserver.server.object.Answers;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.NewBody;

/// Stores one fragment, if its length and CRC are those in the description of its body.
final class FragmentPut implements BodyReception.Receiver {
  private final FragmentCall call;
  private final Request request;
  private final ObjectPath owner;
  private final FragmentName name;

  /// Empty if the description follows the bytes.
  private final Optional<CodedBody> announced;

  FragmentPut(FragmentCall call, PathHasher hasher) {
    this.call = call;
    this.request = call.server().request();
    this.owner = call.query().parsed("owner", ObjectPath::parseObject);
    int index = (int) call.query().number("index", 0, Scheme.MAX_FRAGMENTS - 1);
    this.name =
        new BodyName(hasher.hash(owner), call.query().parsed("id", BodyId::parse)).fragment(index);
    this.announced = description(request.headers());
  }

  CompletableFuture<Response> receive(FragmentHomes homes, BodyBudget budget, ReadBuffers buffers) {
    // A proxy sends nothing until its client has filled a stripe.
    homes
        .policies()
        .find(call.policy())
        .flatMap(StoragePolicy::erasure)
        .ifPresent(scheme -> call.server().allowPauses(scheme.data()));
    return new BodyReception(
            call.device(),
            call.server(),
            expectedBytes(),
            announced.isEmpty(),
            this,
            budget,
            buffers)
        .receive()
        .thenApply(outcome -> answer(outcome, homes));
  }

  private long expectedBytes() {
    if (request.body().length() >= 0) {
      return request.body().length();
    }
    String hint = request.headers().get(BackendHeaders.LENGTH_HINT);
    return hint == null
        ? announced.map(CodedBody::fragmentLength).orElse(-1L)
        : BackendFields.number(BackendHeaders.LENGTH_HINT, hint, 18);
  }

  private Optional<CodedBody> description(Headers fields) {
    Optional<CodedBody> found;
    try {
      found = CodedBody.in(fields);
    } catch (IllegalArgumentException e) {
      throw new Refused(400, "Invalid " + Attributes.CODED + ": " + e.getMessage());
    }
    if (found.isPresent() && !describes(found.get())) {
      throw new Refused(400, "The policy, id or index is not that of " + Attributes.CODED);
    }
    return found;
  }

  private boolean describes(CodedBody body) {
    return call.takes(body) && body.id().equals(name.body().id()) && body.hasIndex(name.index());
  }

  @Override
  public ObjectPath owner() {
    return owner;
  }

  private boolean isRepair() {
    return BackendFields.isTrue(request.headers(), BackendHeaders.REPLICATION);
  }

  @Override
  public CompletableFuture<MutationOutcome> submit(NewBody received) {
    CodedBody body =
        announced
            .or(() -> description(request.body().trailers()))
            .orElseThrow(() -> new Refused(422, Attributes.CODED + " is missing"));
    if (received.size() != body.fragmentLength()
        || received.crc32c() != body.fragmentCrc(name.index())) {
      throw new Refused(
          422,
          "The fragment has %d bytes with the CRC %08x, not %d with %08x"
              .formatted(
                  received.size(),
                  received.crc32c(),
                  body.fragmentLength(),
                  body.fragmentCrc(name.index())));
    }
    if (isRepair()) {
      call.holdForRepair(name);
    }
    return call.put(name, new Described(owner, body), received);
  }

  private Response answer(MutationOutcome outcome, FragmentHomes homes) {
    if (outcome instanceof MutationOutcome.Refusal refusal) {
      throw Answers.of(refusal);
    }
    if (!call.isStored(name, outcome, homes)) {
      throw new Refused(409, "Another body with this id is stored");
    }
    return Response.empty(201);
  }
}
