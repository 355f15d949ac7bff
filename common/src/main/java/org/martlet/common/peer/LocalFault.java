package org.martlet.common.peer;

/// The local device did not do what was requested, so the work on it cannot continue.
public final class LocalFault extends Exception {
  private static final long serialVersionUID = 1;

  /// A request to the local device.
  public interface Call<T> {
    T run() throws ReplicaFault;
  }

  private final ReplicaFault fault;

  public LocalFault(ReplicaFault fault) {
    super(fault.getMessage(), fault);
    this.fault = fault;
  }

  public ReplicaFault fault() {
    return fault;
  }

  /// Sends a request to the local device.
  public static <T> T in(Call<T> call) throws LocalFault {
    try {
      return call.run();
    } catch (ReplicaFault e) {
      throw new LocalFault(e);
    }
  }
}
