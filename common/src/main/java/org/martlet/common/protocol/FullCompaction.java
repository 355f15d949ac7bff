package org.martlet.common.protocol;

import org.martlet.common.http.Response;
import tools.jackson.databind.EnumNamingStrategies;
import tools.jackson.databind.annotation.EnumNaming;

/// How far a device is with rewriting all its files, so that replaced data leaves them. A device
/// forgets it when its server stops.
///
/// - Source: `docs/internals/protocol/services.md`, "Full compaction".
///
/// @param bytesLeft of volumes that wait
/// @param unencrypted when it is done: how many records of tenants are in the clear, at most
/// @param quarantined when it is done: damaged files that were set aside, and stay as they are
/// @param problem why it has failed
public record FullCompaction(
    State state, long bytesLeft, long unencrypted, int quarantined, String problem) {
  public static final FullCompaction NONE = new FullCompaction(State.NONE, 0, 0, 0, "");

  @EnumNaming(EnumNamingStrategies.LowerCaseStrategy.class)
  public enum State {
    NONE,
    RUNNING,
    DONE,
    FAILED
  }

  public static FullCompaction running(long bytesLeft) {
    return new FullCompaction(State.RUNNING, bytesLeft, 0, 0, "");
  }

  public static FullCompaction done(long unencrypted, int quarantined) {
    return new FullCompaction(State.DONE, 0, unencrypted, quarantined, "");
  }

  public static FullCompaction failed(String problem) {
    return new FullCompaction(State.FAILED, 0, 0, 0, problem);
  }

  public boolean isRunning() {
    return state == State.RUNNING;
  }

  public Response response() {
    return Response.json(this);
  }
}
