package org.martlet.proxyserver.backfill;

import java.util.List;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.UploadNames;

/// Visits all versions that an order covers. An account's uploads come before the account itself:
/// an object must not be shown as encrypted while its parts are not.
///
/// - Errors: those of the [Catalog] and the visitor. Begin again at the last position then.
record Walk(Catalog catalog, Job.Order order, Visitor visitor) {
  /// Gets the pages in their order.
  interface Visitor {
    void visit(List<Catalog.Entry> page) throws InterruptedException;
  }

  void after(Progress.Position from) throws InterruptedException {
    String tenant =
        from.account().isEmpty()
            ? order.account()
            : UploadNames.ownerOf(from.account()).orElse(from.account());
    if (!tenant.isEmpty()) {
      tenant(tenant, from);
    }
    if (!order.account().isEmpty()) {
      return;
    }
    for (List<String> page = catalog.accounts(tenant);
        !page.isEmpty();
        page = catalog.accounts(page.getLast())) {
      for (String account : page) {
        if (!account.startsWith(".")) {
          tenant(account, Progress.Position.START);
        }
      }
    }
  }

  private void tenant(String account, Progress.Position from) throws InterruptedException {
    boolean areUploadsDone = from.account().equals(account);
    if (!areUploadsDone) {
      account(UploadNames.account(account), from);
    }
    account(account, areUploadsDone ? from : Progress.Position.START);
  }

  private void account(String account, Progress.Position from) throws InterruptedException {
    if (!from.container().isEmpty()) {
      container(from);
    }
    for (List<String> page = catalog.containers(account, from.container());
        !page.isEmpty();
        page = catalog.containers(account, page.getLast())) {
      for (String container : page) {
        if (covers(ObjectPath.container(account, container))) {
          container(new Progress.Position(account, container, "", ""));
        }
      }
    }
  }

  private boolean covers(ObjectPath container) {
    if (order.bucket().isEmpty()) {
      return true;
    }
    ObjectPath bucket = ObjectPath.container(order.account(), order.bucket());
    ObjectPath owner = UploadNames.bucketOf(container);
    return owner.equals(bucket)
        || catalog.archive(bucket).filter(name -> name.equals(owner.container())).isPresent();
  }

  private void container(Progress.Position from) throws InterruptedException {
    for (List<Catalog.Entry> page = catalog.versions(from);
        !page.isEmpty();
        page = catalog.versions(page.getLast().position())) {
      visitor.visit(page);
    }
  }
}
