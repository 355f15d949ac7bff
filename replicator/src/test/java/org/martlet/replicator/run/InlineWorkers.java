package org.martlet.replicator.run;

import java.util.Collection;
import org.martlet.common.peer.LocalFault;

/// Runs steps one after the other, on the caller's thread.
public final class InlineWorkers implements PassWorkers {
  /// For every kind of work.
  public static NodeWorkers ofNode() {
    PassWorkers inline = new InlineWorkers();
    return new NodeWorkers(inline, inline, inline, inline, inline);
  }

  @Override
  public <T> void each(Collection<T> items, Step<T> step) throws LocalFault {
    for (T item : items) {
      step.run(item);
    }
  }
}
