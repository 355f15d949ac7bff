package org.martlet.control.cluster;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.martlet.common.http.Endpoint;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutFormat;
import org.martlet.control.layout.Member;
import org.martlet.control.operator.UserMistake;

/// Changes the record where the change itself may be what a majority lacks: the disks that store it
/// are at other addresses now. Without a majority, the newest copy is changed, but only if every
/// machine learns of that. Else there could be two records of one revision.
///
/// - Threads: one; blocks.
public final class LayoutRescue {

  private final Cluster cluster;
  private final NodeClient client;
  private final LayoutCopies copies;
  private final List<Endpoint> answering;

  /// Finds out which of these object servers answer.
  public LayoutRescue(Cluster cluster, NodeClient client, Collection<Endpoint> servers) {
    this.cluster = cluster;
    this.client = client;
    this.copies = new LayoutCopies(cluster, client);
    this.answering = List.copyOf(copies.revisions(servers).keySet());
  }

  public boolean answers(Endpoint server) {
    return answering.contains(server);
  }

  /// The newest copy here and on the machines that answer. It is kept here.
  public Layout newest() throws IOException {
    Layout here = cluster.layout().orElseThrow();
    Layout newest = copies.newest(answering, here.revision()).orElse(here);
    cluster.layoutCopy().take(newest);
    return newest;
  }

  /// @param change may be called several times, also with a record that has the change already
  /// @param learnsAnyway whether a machine may be silent
  /// @param advice for the case that another one is
  /// @return the record, which this machine has, too
  public Layout change(UnaryOperator<Layout> change, Predicate<Member> learnsAnyway, String advice)
      throws IOException {
    Layout before = newest();
    Layout after = applied(change, before);
    if (LayoutFormat.same(before, after)) {
      return before;
    }
    if (!answering.isEmpty()) {
      try {
        LayoutStore store = new LayoutStore(cluster, client);
        store.prefer(answering);
        Layout stored = store.change(change);
        cluster.layoutCopy().take(stored);
        return stored;
      } catch (UserMistake failure) {
        if (!LayoutStore.lacksMajority(failure)) {
          throw failure;
        }
        before = newest();
        after = applied(change, before);
      }
    }
    List<String> silent =
        before.living().stream()
            .filter(member -> !answers(member.endpoint()) && !learnsAnyway.test(member))
            .map(Member::name)
            .toList();
    if (!silent.isEmpty()) {
      throw new UserMistake(
          "the cluster layout is unavailable, and there is no answer from %s. %s"
              .formatted(String.join(", ", silent), advice));
    }
    Layout next = after.withRevision(before.revision() + 1);
    cluster.layoutCopy().take(next);
    copies.give(next, answering);
    return next;
  }

  private static Layout applied(UnaryOperator<Layout> change, Layout layout) {
    try {
      return change.apply(layout);
    } catch (IllegalArgumentException e) {
      throw new UserMistake(String.valueOf(e.getMessage()), e);
    }
  }
}
