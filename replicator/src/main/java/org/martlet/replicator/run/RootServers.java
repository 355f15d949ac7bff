package org.martlet.replicator.run;

import java.util.List;
import java.util.Map;
import org.martlet.common.http.Endpoint;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.roots.RootQuestion;
import org.martlet.common.roots.Roots;

/// Asks servers for the root digests of many devices at once.
public interface RootServers {
  /// The server of this process that has a space.
  Endpoint own(Space space);

  /// Blocks.
  ///
  /// @return the answers that the server has given
  Map<RootQuestion, Roots> ask(Endpoint server, List<RootQuestion> questions) throws ReplicaFault;
}
