package org.martlet.objectserver.server.object;

import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import org.martlet.common.http.Response;
import org.martlet.common.protocol.CommandCodec;
import org.martlet.common.protocol.DeviceChange;
import org.martlet.common.protocol.DeviceCommand.Claim;
import org.martlet.common.protocol.DeviceCommand.Decide;
import org.martlet.common.protocol.DeviceCommand.Delete;
import org.martlet.common.protocol.DeviceCommand.DeleteVersion;
import org.martlet.common.protocol.DeviceCommand.MakeCurrent;
import org.martlet.common.protocol.DeviceCommand.Post;
import org.martlet.common.protocol.DeviceCommand.Put;
import org.martlet.common.protocol.DeviceCommand.PutMarker;
import org.martlet.common.protocol.DeviceCommand.Rewrite;
import org.martlet.common.protocol.DeviceCommand.SetRegisters;
import org.martlet.objectserver.server.device.BodyBudget;
import org.martlet.objectserver.server.device.CommitGate;
import org.martlet.objectserver.server.device.Primaries;
import org.martlet.objectserver.server.device.ReadBuffers;

/// PUT, POST and DELETE of an object: decodes the command, and gives it to its handler.
public final class ChangeHandler {
  private final ListingUpdates listings;
  private final PutHandler puts;
  private final PostHandler posts;
  private final DeleteHandler deletes;
  private final ClaimHandler claims;
  private final LockHandler locks;
  private final IntentHandler intents;
  private final InstantSource clock;

  public ChangeHandler(
      BodyBudget budget,
      ReadBuffers buffers,
      ListingUpdates listings,
      Primaries primaries,
      CommitGate gate,
      InstantSource clock,
      IntentHandler intents) {
    this.intents = intents;
    this.clock = clock;
    this.listings = listings;
    this.puts = new PutHandler(budget, buffers, listings, primaries, gate, clock);
    this.posts = new PostHandler(listings);
    this.deletes = new DeleteHandler(listings);
    this.locks = new LockHandler(primaries, listings, clock);
    this.claims = new ClaimHandler(primaries, locks);
  }

  public CompletableFuture<Response> change(ObjectCall object) {
    DeviceChange change = CommandCodec.decode(object.server().request().method(), object.headers());
    ChangeCall call = new ChangeCall(object, change, clock.instant());
    return intents
        .around(call, () -> run(call))
        .exceptionally(Answers::of)
        .thenCompose(answer -> listings.withRow(call, answer));
  }

  private CompletableFuture<Response> run(ChangeCall call) {
    return switch (call.change().command()) {
      case Put put -> puts.put(call, put);
      case Rewrite rewrite -> puts.put(call, rewrite.form());
      case MakeCurrent choice -> puts.makeCurrent(call, choice.version());
      case Post post -> posts.post(call.of(post.version()), post);
      case SetRegisters set -> posts.setRegisters(call.of(set.version()), set);
      case Claim claim -> claims.claim(call, claim);
      case Decide decide -> locks.decide(call.of(decide.version()), decide);
      case Delete delete -> deletes.delete(call, delete);
      case PutMarker marker -> deletes.putMarker(call, marker);
      case DeleteVersion delete ->
          delete.version().isLockable()
              ? locks.end(call.of(delete.version()), delete)
              : deletes.deleteVersion(call.of(delete.version()), delete);
    };
  }
}
