package org.martlet.storageservice.mirror.s3;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.martlet.common.lifecycle.RuleFilter;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.MirrorRule;
import org.martlet.common.mirror.MirrorTarget;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.policy.Action;

class ConfinedCallerTest {
  @Test
  void aLinkLeadsOnlyToWhatTheRulesCover() {
    var filter =
        new RuleFilter(
            RuleFilter.Form.SINGLE,
            Optional.of("public/"),
            Map.of(),
            OptionalLong.empty(),
            OptionalLong.empty());
    var rule = new MirrorRule("", true, 0, filter, Set.of(), "", "", Map.of(), Timestamp.ZERO);
    var mirror =
        new Mirror(
            "",
            0,
            new MirrorTarget(MirrorTarget.Kind.S3, "far", "", "", "b"),
            "",
            List.of(rule),
            Timestamp.ZERO,
            Timestamp.ZERO,
            0,
            false,
            Timestamp.ZERO);
    var caller = new ConfinedCaller("", Instant.EPOCH, ObjectPath.container("a", "b"), mirror);

    assertThat(
            List.of(
                "a b public/x",
                "a b_segments public/x/1",
                "a b private/x",
                "a b_segments private/x/1",
                "a c public/x",
                "z b public/x"))
        .filteredOn(
            text -> {
              String[] path = text.split(" ");
              return caller.may(
                  Effect.of(Action.GET_OBJECT, ObjectPath.object(path[0], path[1], path[2])), null);
            })
        .containsExactly("a b public/x", "a b_segments public/x/1");
  }
}
