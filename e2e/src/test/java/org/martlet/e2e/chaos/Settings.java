package org.martlet.e2e.chaos;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.martlet.common.history.History;

/// One client at a time turns a [Setting] on or off through one proxy. All watch its effect, and
/// that client does so through the other proxy, right before and after.
///
/// Each proxy has a register of its own: until a change is acknowledged, one may follow it and the
/// other not yet.
final class Settings implements Workload {
  private static final String ON = "on";

  private final String bucket;
  private final Semaphore changing = new Semaphore(1);

  Settings(Caller caller, String bucket) {
    this.bucket = bucket;
    caller.makeBucket(bucket);
    for (String key : Setting.OBJECTS) {
      Caller.prepare(
          key, () -> caller.any("prepare").send("PUT", "/" + bucket + "/" + key).isSuccess());
    }
  }

  private String register(Setting setting, Gateway gateway) {
    return setting + " of " + bucket + " at proxy" + gateway.number();
  }

  @Override
  public void act(Caller caller, int topic) {
    Setting setting = Setting.values()[topic % Setting.values().length];
    Gateway watched = caller.oneOf(caller.gateways());
    Optional<Boolean> before = watch(caller, setting, watched);
    if (before.isPresent() && changing.tryAcquire()) {
      change(caller.any("change setting").via(caller.otherThan(watched)), setting, !before.get());
      changing.release();
      watch(caller, setting, watched);
    } else {
      watch(caller, caller.oneOf(List.of(Setting.values())), watched);
    }
  }

  private void change(Call call, Setting setting, boolean on) {
    List<History.Change> changes =
        call.recording().gateways().stream()
            .map(gateway -> call.write(register(setting, gateway), on ? ON : null))
            .toList();
    call.end(setting.change(call, bucket, on), changes);
  }

  private Optional<Boolean> watch(Caller caller, Setting setting, Gateway gateway) {
    Call call = caller.any("effect of setting").via(gateway);
    History.Read read = call.read();
    Optional<Boolean> effect = setting.effect(call, bucket);
    effect.ifPresent(on -> read.saw(register(setting, gateway), on ? ON : null));
    return effect;
  }

  @Override
  public void review(Caller caller) {
    for (Setting setting : Setting.values()) {
      caller.gateways().forEach(gateway -> watch(caller, setting, gateway));
    }
  }
}
