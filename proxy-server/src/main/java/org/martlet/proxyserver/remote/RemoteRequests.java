package org.martlet.proxyserver.remote;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.martlet.common.json.OrEmpty;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.admin.AdminCall;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.admin.Operation;
import org.martlet.proxyserver.admin.Paging;
import org.martlet.proxyserver.admin.Right;
import org.martlet.proxyserver.admin.Route;
import org.martlet.proxyserver.front.ApiCode;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.usage.GivenNames;
import org.martlet.remote.RemoteAccess;
import org.martlet.remote.RemoteGrant;
import org.martlet.remote.SourceFault;
import org.martlet.storageservice.container.ClusterCaller;
import org.martlet.storageservice.remote.Remotes;
import org.martlet.storageservice.remote.Remotes.RemoteCheck;
import org.martlet.storageservice.remote.Remotes.RemoteInfo;
import org.martlet.storageservice.wiring.StorageService;

/// Lets operators name other stores. No response has a secret.
public record RemoteRequests(StorageService service, Remotes.Uses uses, GivenNames names) {
  public static final Operation<Paging, None, RemotePage> LIST =
      Operation.read("listRemotes", "GET /remotes", Right.READER, "Lists the remotes.")
          .with(Paging.class)
          .returns(RemotePage.class);
  public static final Operation<Adding, RemoteAccess, RemoteCheck> ADD =
      Operation.change(
              "addRemote",
              "PUT /remotes/{remote}",
              Right.OPERATOR,
              "remote:Add",
              "Tries another store, and keeps it as a remote.")
          .with(Adding.class)
          .takes(RemoteAccess.class)
          .returns(RemoteCheck.class);
  public static final Operation<Named, None, RemoteCheck> CHECK =
      Operation.read(
              "checkRemote",
              "POST /remotes/{remote}/check",
              Right.OPERATOR,
              "Logs in at a remote, and counts its buckets.")
          .with(Named.class)
          .returns(RemoteCheck.class);
  public static final Operation<Named, None, None> REMOVE =
      Operation.change(
              "removeRemote",
              "DELETE /remotes/{remote}",
              Right.OPERATOR,
              "remote:Remove",
              "Forgets a remote that nothing needs.")
          .with(Named.class);

  public static final Operation<Granting, None, RemoteInfo> ALLOW =
      Operation.change(
              "allowRemote",
              "PUT /remotes/{remote}/grants",
              Right.OPERATOR,
              "remote:Allow",
              "Lets an account replicate to buckets of a remote.")
          .with(Granting.class)
          .returns(RemoteInfo.class);
  public static final Operation<Granting, None, RemoteInfo> DISALLOW =
      Operation.change(
              "disallowRemote",
              "DELETE /remotes/{remote}/grants",
              Right.OPERATOR,
              "remote:Disallow",
              "Takes a grant back, and breaks the mirrors that no other grant covers.")
          .with(Granting.class)
          .returns(RemoteInfo.class);

  public record Granting(String remote, String account, String bucket) {}

  public record Named(String remote) {}

  public record Adding(
      String remote,
      @OrEmpty boolean replace,
      @JsonPropertyDescription(
              "Replaces it with the same store at a new URL, also while it is in use.")
          @OrEmpty
          boolean moved) {
    Remotes.Replacing replacing() {
      return moved
          ? Remotes.Replacing.MOVED
          : replace ? Remotes.Replacing.ANY : Remotes.Replacing.NONE;
    }
  }

  public record RemotePage(List<RemoteInfo> remotes, Optional<String> next) {}

  public List<Route<?, ?, ?>> routes() {
    return List.of(
        LIST.to(this::list),
        ADD.to(this::add),
        CHECK.to(this::check),
        REMOVE.to(this::remove),
        ALLOW.to(call -> grant(call, true)),
        DISALLOW.to(call -> grant(call, false)));
  }

  private RemotePage list(AdminCall<Paging, None> call) throws InterruptedException {
    var page = service.remotes().list(call.parameters().after(), call.parameters().size());
    return new RemotePage(page.found(), page.last());
  }

  private RemoteCheck add(AdminCall<Adding, RemoteAccess> call)
      throws IOException, InterruptedException {
    String name = call.parameters().remote();
    call.changes(name);
    try {
      return service
          .remotes()
          .add(name, call.body(), call.parameters().replacing(), uses)
          .orElseThrow(
              () ->
                  new ApiException(
                      ApiCode.ALREADY_EXISTS,
                      "The remote "
                          + name
                          + " exists with other settings: choose another name, or use --replace."));
    } catch (SourceFault e) {
      throw failed(e);
    }
  }

  private RemoteCheck check(AdminCall<Named, None> call) throws InterruptedException {
    try {
      return service.remotes().check(call.parameters().remote());
    } catch (SourceFault e) {
      throw failed(e);
    }
  }

  private RemoteInfo grant(AdminCall<Granting, None> call, boolean isGiven)
      throws InterruptedException {
    Granting given = call.parameters();
    RemoteGrant grant = new RemoteGrant(names.account(given.account()), given.bucket());
    call.changes(given.remote());
    call.request()
        .audit()
        .detail("grantee", grant.account())
        .detail("remote_bucket", grant.bucket());
    if (isGiven) {
      return service.remotes().grant(given.remote(), grant, true);
    }
    // The first search lets a failed request be repeated. The second finds rules set meanwhile.
    List<RemoteGrant> before = service.remotes().get(given.remote()).grants();
    breakMirrors(given.remote(), grant, before);
    RemoteInfo after = service.remotes().grant(given.remote(), grant, false);
    breakMirrors(given.remote(), grant, before);
    return after;
  }

  /// Stops the mirrors that this grant covers, and no other grant of the remote.
  private void breakMirrors(String remote, RemoteGrant ending, List<RemoteGrant> all)
      throws InterruptedException {
    var caller = new ClusterCaller("grant-" + UUID.randomUUID(), service.own().clock().instant());
    for (var entry : service.mirrors().sendingTo(remote).entrySet()) {
      ObjectPath bucket = entry.getKey().bucket();
      String there = entry.getValue().target().bucket();
      var covering = all.stream().filter(one -> one.covers(bucket.account(), there)).toList();
      if (!entry.getValue().broken() && covering.equals(List.of(ending))) {
        service.mirrors().breakOff(caller, bucket, entry.getValue());
      }
    }
  }

  private None remove(AdminCall<Named, None> call) throws InterruptedException {
    call.changes(call.parameters().remote());
    service.remotes().remove(call.parameters().remote(), uses);
    return None.NONE;
  }

  public static ApiException failed(SourceFault fault) {
    return new ApiException(
        ApiCode.REMOTE_FAILED, "The remote cannot be read: " + fault.getMessage());
  }
}
