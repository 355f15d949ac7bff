package org.martlet.jobs;

import java.util.List;
import java.util.stream.Stream;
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
    for (List<String> page = containers(account, from.container());
        !page.isEmpty();
        page = containers(account, page.getLast())) {
      for (String container : page) {
        if (covers(ObjectPath.container(account, container))) {
          container(new Progress.Position(account, container, "", ""));
        }
      }
    }
  }

  /// A job for one bucket does not list its account, which may be huge, or lack the bucket's row.
  private List<String> containers(String account, String after) throws InterruptedException {
    return order.bucket().isEmpty() || !account.equals(order.account())
        ? catalog.containers(account, after)
        : bucketAndArchive().filter(name -> name.compareTo(after) > 0).sorted().toList();
  }

  private boolean covers(ObjectPath container) {
    return order.bucket().isEmpty()
        || bucketAndArchive()
            .map(name -> ObjectPath.container(order.account(), name))
            .anyMatch(UploadNames.bucketOf(container)::equals);
  }

  private Stream<String> bucketAndArchive() {
    ObjectPath bucket = ObjectPath.container(order.account(), order.bucket());
    return Stream.concat(Stream.of(order.bucket()), catalog.archive(bucket).stream()).distinct();
  }

  private void container(Progress.Position from) throws InterruptedException {
    for (List<Catalog.Entry> page = catalog.versions(from);
        !page.isEmpty();
        page = catalog.versions(page.getLast().position())) {
      visitor.visit(page);
    }
  }
}
