package org.martlet.launcher.serve;

import java.io.IOException;
import org.martlet.common.http.HttpHandler;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.machine.Home;
import org.martlet.launcher.role.Running;
import org.martlet.launcher.role.SharedRuntime;

/// Pages and work that another package adds to the server of a machine. The server calls the
/// methods in their order here.
public interface MachineService {
  /// The process of a machine.
  ///
  /// @param running closes what is added to it when the process stops
  record Context(Home home, Cluster cluster, SharedRuntime runtime, Running running) {}

  /// The server has taken the home, and has not read its files yet.
  default void prepare(Home home) throws IOException {}

  /// Called for the object server's port, before it opens.
  ///
  /// @return a handler that answers this service's requests, and passes on all others
  default HttpHandler before(HttpHandler behind, Context context) {
    return behind;
  }

  /// All ports are open. Must not wait for other machines.
  default void start(Context context) throws IOException {}
}
