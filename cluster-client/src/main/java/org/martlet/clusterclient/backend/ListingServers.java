package org.martlet.clusterclient.backend;

import java.util.List;
import java.util.function.Supplier;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;

/// The account servers and the container servers together: the path selects the service.
///
/// - Errors: if too few servers agree, or none answers, the response has status 503.
/// - Threads: any; blocks.
public interface ListingServers {
  /// Reads a page or the counts, with every acknowledged change.
  ///
  /// @param ask GET or HEAD
  /// @param newest whether the client has asked for all replicas
  /// @return an answer whose body must be read or closed
  Response read(Ask ask, boolean newest) throws InterruptedException;

  /// Asks every primary, and returns the heads of a majority, and of those nearly as fast.
  List<Response> readAll(Ask ask) throws InterruptedException;

  /// Sends a change to all replicas, and returns the answer on which a quorum agrees, without a
  /// body.
  Response change(Ask ask) throws InterruptedException;

  /// The same for the PUT of a container that a majority has shown as missing, during the same
  /// request of a client. That saves a read.
  ///
  /// @param deleted the last deletion that it has shown
  default Response create(Ask put, Timestamp deleted) throws InterruptedException {
    return change(put);
  }

  /// The same for a container that only holds attributes, and is never deleted. Nobody needs its
  /// account to find it, so that hears of it only with the next reports.
  ///
  /// @param ask POST if the container is known to exist, else PUT
  default Response note(Ask ask) throws InterruptedException {
    return change(ask);
  }

  /// The settings of an account or a container. Servers that grant no leases give those of the
  /// first replica that has it.
  ///
  /// @param lease whether the caller will cache them, so that changes must wait for it
  default Settings settings(ObjectPath path, boolean lease) throws InterruptedException {
    Response head = read(new Ask("HEAD", path, "", new Headers(), "-"), false);
    head.body().close();
    return new Settings(head.status(), head.headers(), Settings.Basis.MAJORITY);
  }

  /// The same for a caller that has had them before.
  ///
  /// @param last tells the storage policy if no server does
  default Settings renew(ObjectPath path, Settings last) throws InterruptedException {
    return settings(path, true);
  }

  /// Deletes a container, unless it has objects: 409.
  default Response delete(Ask ask, Deleter deleter) throws InterruptedException {
    return change(ask);
  }

  /// Makes sure that its account lists a container that exists: its creation may have been cut off.
  default void list(ObjectPath container, Settings known) throws InterruptedException {}

  /// Whether the storage policy forbids to go on without a majority.
  default boolean isStrong(int policy) {
    return false;
  }

  /// What a deletion needs from the process that makes it.
  ///
  /// @param endLease ends the process's own lease on the container
  record Deleter(Runnable endLease, Supplier<Timestamp> clock) {}

  /// @param method e.g. `PUT`
  /// @param path an account or a container
  /// @param query percent-encoded; empty for none
  /// @param headers for the servers
  /// @param transactionId for the logs of both sides
  record Ask(String method, ObjectPath path, String query, Headers headers, String transactionId) {
    /// The same with another method and other headers.
    public Ask as(String otherMethod, Headers others) {
      return new Ask(otherMethod, path, query, others, transactionId);
    }
  }
}
