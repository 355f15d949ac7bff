package org.martlet.proxyserver.remote;

import java.io.IOException;
import java.util.List;
import org.martlet.common.json.OrEmpty;
import org.martlet.proxyserver.admin.AdminCall;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.admin.Operation;
import org.martlet.proxyserver.admin.Right;
import org.martlet.proxyserver.admin.Route;
import org.martlet.proxyserver.front.ApiCode;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.usage.GivenNames;
import org.martlet.remote.sync.Realm;
import org.martlet.storageservice.sync.Realms;
import org.martlet.storageservice.sync.Realms.RealmInfo;

/// Lets operators name the realms of container sync. No response has a key.
public record RealmRequests(Realms realms, GivenNames names) {

  public static final Operation<None, None, RealmList> LIST =
      Operation.read(
              "listRealms", "GET /realms", Right.READER, "Lists the realms of container sync.")
          .returns(RealmList.class);

  public static final Operation<Adding, Realm, RealmInfo> ADD =
      Operation.change(
              "addRealm",
              "PUT /realms/{realm}",
              Right.OPERATOR,
              "realm:Add",
              "Keeps a realm of container sync.")
          .with(Adding.class)
          .takes(Realm.class)
          .returns(RealmInfo.class);

  public static final Operation<Named, None, None> REMOVE =
      Operation.change(
              "removeRealm",
              "DELETE /realms/{realm}",
              Right.OPERATOR,
              "realm:Remove",
              "Forgets a realm, and so stops its syncs.")
          .with(Named.class);

  public record Named(String realm) {}

  public record Adding(String realm, @OrEmpty boolean replace) {}

  public record RealmList(List<RealmInfo> realms) {}

  public List<Route<?, ?, ?>> routes() {
    return List.of(
        LIST.to(call -> new RealmList(realms.list())), ADD.to(this::add), REMOVE.to(this::remove));
  }

  private RealmInfo add(AdminCall<Adding, Realm> call) throws IOException, InterruptedException {
    call.changes(Realm.normal(call.parameters().realm()));
    String name;
    Realm realm;
    try {
      name = Realm.checkedName(call.parameters().realm());
      realm = call.body().checked(names::account);
    } catch (IllegalArgumentException e) {
      throw ApiException.badRequest(String.valueOf(e.getMessage()));
    }
    return realms
        .add(name, realm, call.parameters().replace())
        .orElseThrow(
            () ->
                new ApiException(
                    ApiCode.ALREADY_EXISTS,
                    "The realm " + name + " exists with other settings: use --replace."));
  }

  private None remove(AdminCall<Named, None> call) throws InterruptedException {
    String name = Realm.normal(call.parameters().realm());
    call.changes(name);
    realms.remove(name);
    return None.NONE;
  }
}
