package org.martlet.control.cluster;

import java.util.function.UnaryOperator;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.RealDisk;
import org.martlet.common.http.HttpClient;
import org.martlet.common.runtime.Timing;

/// What a process gets from its machine.
///
/// @param disk the files of its devices
/// @param transport wraps the client through which it reaches storage servers, also its own
public record Platform(Timing timing, Disk disk, UnaryOperator<HttpClient> transport) {
  public static Platform system() {
    return new Platform(Timing.system(), new RealDisk(), UnaryOperator.identity());
  }
}
