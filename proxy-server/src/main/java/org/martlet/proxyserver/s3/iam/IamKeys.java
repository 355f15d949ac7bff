package org.martlet.proxyserver.s3.iam;

import java.util.Optional;
import org.martlet.proxyserver.auth.keys.AccessKey;
import org.martlet.proxyserver.auth.keys.AccessKeys;
import org.martlet.proxyserver.auth.manage.KeyAdministration;
import org.martlet.proxyserver.auth.manage.Manager;
import org.martlet.proxyserver.auth.manage.UserAdministration.User;
import org.martlet.proxyserver.s3.xml.XmlWriter;
import org.martlet.storageservice.rights.OwnUsers;

/// The actions on access keys, for one call.
record IamKeys(KeyAdministration keys, Manager by, IamForm form, IamResult out) {
  private static final String ACTIVE = "Active";
  private static final String INACTIVE = "Inactive";

  /// Only the caller's own new key administers: it is to replace the one that signs.
  void create(User user) throws InterruptedException {
    var wanted = new AccessKeys.Wanted(user.login(), "", Optional.empty(), false);
    AccessKeys.Made made = keys.create(by, wanted.withAdmin(user.login().equals(by.by().id())));
    out.within(
        "AccessKey",
        () -> {
          show(made.key());
          out.xml().element("SecretAccessKey", made.secret());
        });
  }

  void list(User user) throws InterruptedException {
    KeyAdministration.Page page =
        keys.list(by, user.login(), out.paging().after(), out.paging().size());
    out.members("AccessKeyMetadata", page.keys(), state -> show(state.key()));
    out.endPage(page.next());
  }

  void update(User user) throws InterruptedException {
    String status =
        form.raw()
            .choice("Status", ACTIVE, INACTIVE)
            .orElseGet(() -> form.raw().required("Status"));
    keys.setDisabled(by, idOf(user), status.equals(INACTIVE), false);
  }

  void delete(User user) throws InterruptedException {
    keys.revoke(by, idOf(user), false);
  }

  void lastUsed() throws InterruptedException {
    AccessKeys.State state = keys.get(by, form.name("AccessKeyId"));
    XmlWriter xml =
        out.xml()
            .element("UserName", OwnUsers.nameOf(state.key().user()))
            .start("AccessKeyLastUsed");
    state.lastUse().ifPresent(moment -> xml.element("LastUsedDate", moment.toString()));
    xml.element("ServiceName", "N/A").element("Region", "N/A").end();
  }

  private String idOf(User user) throws InterruptedException {
    AccessKey key = keys.get(by, form.name("AccessKeyId")).key();
    if (!key.user().equals(user.login())) {
      throw IamErrors.noSuchEntity(
          "The user " + user.name() + " has no such access key: check UserName.");
    }
    return key.id();
  }

  private void show(AccessKey key) {
    out.xml()
        .element("UserName", OwnUsers.nameOf(key.user()))
        .element("AccessKeyId", key.id())
        .element("Status", key.disabled() ? INACTIVE : ACTIVE)
        .element("CreateDate", key.created().toString());
  }
}
