package org.martlet.control.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.HttpClient;
import org.martlet.common.runtime.Chore;
import org.martlet.common.runtime.FatalErrors;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.Member;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Regularly asks a few machines for a newer copy of the record, and so for newer rings: this
/// machine may have been away when they were sent. Without a copy, it asks nobody.
///
/// - Threads: a chore.
public final class LayoutFollowing implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LayoutFollowing.class);
  private static final int ASKED = 4;

  private final Cluster cluster;
  private final LayoutCopies copies;
  private final Chore chore;
  private String complaint = "";

  private LayoutFollowing(Cluster cluster, HttpClient client) {
    this.cluster = cluster;
    this.copies =
        new LayoutCopies(cluster, NodeClient.over(client, cluster, Duration.ofSeconds(10)));
    this.chore = cluster.timing().chores().repeat("layout", Duration.ZERO, this::takeTurn);
  }

  public static LayoutFollowing start(Cluster cluster, HttpClient client) {
    return new LayoutFollowing(cluster, client);
  }

  private Duration takeTurn() {
    look();
    return RingFetching.pause(cluster.ringSources().interval(), ThreadLocalRandom.current());
  }

  private void look() {
    try {
      Optional<Layout> here = cluster.layoutCopy().reload();
      if (here.isPresent()) {
        Layout known = here.get();
        cluster.layoutCopy().take(copies.compare(some(known), known).orElse(known));
      }
      complaint = "";
    } catch (IOException e) {
      if (!e.toString().equals(complaint)) {
        LOG.warn("cannot keep the cluster layout and its rings: {}", e.toString());
      }
      complaint = e.toString();
    } catch (RuntimeException | Error e) {
      LOG.error("looking for a newer record of the cluster failed; the server will try again", e);
      FatalErrors.passOn(e);
    }
  }

  private List<Endpoint> some(Layout layout) {
    List<Endpoint> all = new ArrayList<>(layout.living().stream().map(Member::endpoint).toList());
    all.removeIf(cluster.place()::isOwn);
    Collections.shuffle(all);
    return all.subList(0, Math.min(ASKED, all.size()));
  }

  @Override
  public void close() {
    chore.abort();
  }
}
