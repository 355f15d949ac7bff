package org.martlet.control.change;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.Member;
import org.martlet.control.layout.Presence;
import org.martlet.control.layout.Steps;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.ring.RingLook;

/// Machines or disks that shall leave the cluster, or stay after all.
///
/// @param machines as operators name them
/// @param disk empty for whole machines
public record Removal(List<String> machines, Optional<String> disk, Presence presence) {
  /// @param forced whether fragments may have to wait for new machines
  /// @throws IllegalArgumentException if the cluster cannot be like that
  /// @throws UserMistake if something that is called dead answers
  public Layout marked(Layout layout, NodeClient client, boolean forced) {
    Layout marked = layout;
    for (String name : machines) {
      Member member = layout.named(name);
      if (presence == Presence.LOST && answers(layout, member, client)) {
        throw new UserMistake(
            "%s answers, so it is not dead. Without --dead, it hands over its data first"
                .formatted(disk.map(only -> only + " of " + name).orElse(name)));
      }
      marked = marked.changing(member.endpoint(), this::marked);
    }
    if (forced || presence == Presence.STAYING) {
      // Refuses what no step could do.
      Steps.next(marked, Instant.now());
    } else {
      Steps.check(marked, Instant.now());
    }
    return marked;
  }

  private Member marked(Member member) {
    return disk.isEmpty()
        ? member.with(presence)
        : member.changing(disk.get(), one -> one.with(presence));
  }

  private boolean answers(Layout layout, Member member, NodeClient client) {
    if (disk.isPresent()) {
      return disk.flatMap(member::disk)
          .filter(one -> DiskSurvey.serves(client, member, one))
          .isPresent();
    }
    return !RingLook.at(client, layout.serversOf(member).toList(), List.of(), Map.of())
        .processes()
        .isEmpty();
  }
}
