package org.martlet.launcher.role;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.martlet.common.budget.DiskBudgets;
import org.martlet.common.device.DeviceHost;
import org.martlet.common.disk.DiskKind;
import org.martlet.control.cluster.Cluster;
import org.martlet.objectserver.outbox.DeviceLogs;
import org.martlet.objectserver.server.DeviceTable;
import org.martlet.objectserver.server.ObjectServerConfig;
import org.martlet.objectserver.store.DeviceStoreConfig;
import org.martlet.objectserver.store.OpeningProgress;
import org.martlet.objectserver.store.StoreEnvironment;
import org.martlet.objectserver.store.engine.ClosedDevice;
import org.martlet.objectserver.store.engine.LogDeviceStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Opens the stores of an object server's devices.
record ObjectHost(
    DeviceTable devices,
    DeviceLogs logs,
    ObjectServerConfig config,
    Cluster cluster,
    StoreEnvironment environment,
    DiskBudgets budgets)
    implements DeviceHost {
  private static final Logger LOG = LoggerFactory.getLogger(ObjectHost.class);

  @Override
  public void expect(String name, Path directory) {
    devices.beginOpening(name);
    logs.opening(name);
  }

  @Override
  public void open(String name, Path directory) throws IOException {
    OpeningProgress progress = devices.beginOpening(name);
    ClosedDevice.checkRejoin(config.devices().rejoin(), directory, environment);
    DiskKind kind = config.store().diskKind().at(directory);
    if (kind == DiskKind.HDD) {
      LOG.info("device {} counts as a hard disk (store.disk_kind)", name);
    }
    DeviceStoreConfig store =
        config
            .store()
            .device(directory)
            .on(kind)
            .waiting(config.requests().queueWait())
            .forPartPower(ObjectService.partPower(cluster));
    try {
      LogDeviceStore opened = LogDeviceStore.open(store, environment, progress, budgets.of(name));
      devices.serve(name, opened);
      logs.opened(name, opened, opened.recovery());
    } catch (IOException | RuntimeException | Error e) {
      logs.closed(name);
      throw e;
    }
  }

  @Override
  public void refuse(String name, Path directory, String reason) {
    logs.closed(name);
    devices.refuse(name, reason);
  }

  @Override
  public Optional<String> failure(String name) {
    return devices.failure(name);
  }

  @Override
  public boolean awaitsSpace(String name) {
    return devices.awaitsSpace(name);
  }

  @Override
  public long changes(String name) {
    return devices.changedBytes(name);
  }

  @Override
  public boolean release(String name, String why) {
    logs.closed(name);
    return devices.release(name, why);
  }

  @Override
  public void forget(String name) {
    devices.forget(name);
  }
}
