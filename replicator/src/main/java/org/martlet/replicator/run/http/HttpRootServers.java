package org.martlet.replicator.run.http;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.martlet.common.http.Endpoint;
import org.martlet.common.peer.CallEnvironment;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.roots.RootQuestion;
import org.martlet.common.roots.RootRequests;
import org.martlet.common.roots.Roots;
import org.martlet.replicator.run.RootServers;
import org.martlet.replicator.run.Space;

/// Asks servers over HTTP.
///
/// @param local the server of this process that has a space
public record HttpRootServers(CallEnvironment wire, Function<Space, Endpoint> local)
    implements RootServers {
  @Override
  public Endpoint own(Space space) {
    return local.apply(space);
  }

  @Override
  public Map<RootQuestion, Roots> ask(Endpoint server, List<RootQuestion> questions)
      throws ReplicaFault {
    return RootRequests.ask(wire, server, questions);
  }
}
