package org.martlet.background;

import java.util.function.BooleanSupplier;
import org.martlet.common.job.JobStatus;
import org.martlet.common.job.JobStatus.Control;
import org.martlet.common.job.JobStatus.State;
import org.martlet.common.job.ListedJob;
import org.martlet.common.job.Rate;

/// A service in the operators' list.
///
/// @param isHeld whether the budget of its requests is paused
record ListedService(Service service, BooleanSupplier isHeld) implements ListedJob {
  @Override
  public JobStatus status() {
    ServiceStatus now = service.status();
    String note = now.errors() > 0 ? now.lastError().orElse("") : "";
    State state = now.running() ? State.RUNNING : State.IDLE;
    if (service.gate().isClosed()) {
      state = State.PAUSED;
    } else if (isHeld.getAsBoolean()) {
      state = State.WAITING;
      note = "repair is paused";
    }
    return new JobStatus(
        now.name(),
        state,
        new JobStatus.Figures("items", now.done(), now.left(), now.errors(), null),
        note,
        Rate.NONE,
        new JobStatus.Controls(
            service.whyNoPause().map(Control::impossible).orElse(Control.UNTIL_RESUMED),
            Control.impossible(service.whyNoRate())));
  }

  @Override
  public void pause() {
    service.gate().close();
  }

  @Override
  public void resume() {
    service.gate().open();
  }
}
