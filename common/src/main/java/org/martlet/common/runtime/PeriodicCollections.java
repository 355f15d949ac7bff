package org.martlet.common.runtime;

import com.sun.management.GarbageCollectionNotificationInfo;
import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.function.Consumer;
import javax.management.NotificationEmitter;
import javax.management.openmbean.CompositeData;

/// G1 returns memory to the system only if it also collects while the process is idle. But it
/// would go on with that for ever. This stops it once the heap has ceased to shrink, and lets it
/// begin again when the heap has grown.
///
/// - Threads: the JVM's for notifications.
public final class PeriodicCollections {
  private static final String FLAG = "G1PeriodicGCInterval";
  private static final String CAUSE = "G1 Periodic Collection";

  private final Consumer<Boolean> turnOn;
  private boolean isOn = true;

  /// The size of the heap at the last periodic collection.
  private long rested = Long.MAX_VALUE;

  PeriodicCollections(Consumer<Boolean> turnOn) {
    this.turnOn = turnOn;
  }

  /// Call it once in a process. It does nothing unless the JVM was started with the flag.
  public static void endAtRest() {
    HotSpotDiagnosticMXBean jvm =
        ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    String interval = jvm.getVMOption(FLAG).getValue();
    PeriodicCollections collections =
        new PeriodicCollections(on -> jvm.setVMOption(FLAG, on ? interval : "0"));
    for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
      if (collector.getName().equals("G1 Young Generation")
          && collector instanceof NotificationEmitter emitter) {
        emitter.addNotificationListener(
            (note, any) ->
                collections.collected(
                    GarbageCollectionNotificationInfo.from((CompositeData) note.getUserData())
                        .getGcCause()
                        .equals(CAUSE),
                    Runtime.getRuntime().totalMemory()),
            null,
            null);
      }
    }
  }

  /// @param heap its size in bytes; a periodic collection shrinks it only later
  synchronized void collected(boolean wasPeriodic, long heap) {
    boolean wasOn = isOn;
    if (wasPeriodic) {
      isOn = heap != rested;
      rested = heap;
    } else if (heap > rested) {
      isOn = true;
      rested = Long.MAX_VALUE;
    }
    if (isOn != wasOn) {
      turnOn.accept(isOn);
    }
  }
}
