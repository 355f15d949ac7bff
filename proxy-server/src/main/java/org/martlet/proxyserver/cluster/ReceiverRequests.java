package org.martlet.proxyserver.cluster;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.martlet.common.event.EventReceiver;
import org.martlet.control.api.ClusterFacts;
import org.martlet.control.api.StatusExcerpt;
import org.martlet.control.status.ClusterStatus.Service;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.admin.Operation;
import org.martlet.proxyserver.admin.Paging;
import org.martlet.proxyserver.admin.Right;
import org.martlet.proxyserver.admin.Route;

/// The event receivers of the cluster's configuration. Their URLs are not shown: many hold a token.
public record ReceiverRequests(Set<String> names, ClusterFacts cluster) {
  static final Operation<Paging, None, ReceiverPage> LIST =
      Operation.read(
              "listReceivers",
              "GET /receivers",
              Right.OBSERVER,
              "The event receivers, and how their deliveries go.")
          .with(Paging.class)
          .returns(ReceiverPage.class);

  /// @param servers how many storage servers report on it
  /// @param failing how many of them could not deliver in their last pass
  /// @param waiting events on these servers
  record Receiver(
      String name,
      String arn,
      int servers,
      int failing,
      long waiting,
      Optional<String> lastError) {}

  record ReceiverPage(List<Receiver> receivers, Optional<String> next) {}

  public List<Route<?, ?, ?>> routes() {
    return List.of(LIST.to(call -> page(call.parameters())));
  }

  private ReceiverPage page(Paging paging) {
    Paging.Slice<String> some = paging.of(names, name -> name);
    List<Service> services = ControlErrors.asked(() -> StatusExcerpt.of(cluster)).services();
    return new ReceiverPage(
        some.items().stream().map(name -> receiver(name, services)).toList(), some.next());
  }

  private static Receiver receiver(String name, List<Service> all) {
    List<Service> senders =
        all.stream().filter(one -> one.service().equals(EventReceiver.service(name))).toList();
    List<Service> failing = senders.stream().filter(one -> one.errors() > 0).toList();
    return new Receiver(
        name,
        EventReceiver.arn(name),
        senders.size(),
        failing.size(),
        senders.stream().mapToLong(Service::left).sum(),
        failing.stream().findFirst().map(Service::lastError));
  }
}
