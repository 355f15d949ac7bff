package org.martlet.launcher.serve;

import com.google.common.base.Ticker;
import java.time.Duration;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.health.MemberCheck;
import org.martlet.control.machine.RingKind;

/// Adds `/ready?member` to the server of a machine.
public final class MemberHealth implements MachineService {
  private static final Duration ANSWER = Duration.ofSeconds(10);

  @Override
  public void start(Context context) {
    MemberCheck check =
        new MemberCheck(
            context.cluster(),
            NodeClient.over(context.runtime().client(), context.cluster(), ANSWER),
            context.home().machine().network().storage(RingKind.OBJECT),
            Ticker.systemTicker(),
            Thread::startVirtualThread);
    context.runtime().checkMember(check::whyNot);
  }
}
