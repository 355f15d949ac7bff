package org.martlet.cli.salvage;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import org.martlet.common.http.HttpFault;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.runtime.Failures;
import org.martlet.control.operator.Words;
import org.martlet.objectserver.salvage.Catalog;
import org.martlet.objectserver.salvage.SalvagedDevice;
import org.martlet.objectserver.salvage.SalvagedVersion;
import org.martlet.objectserver.salvage.Unreadable;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.keystore.KeyProblem;
import org.martlet.storageservice.object.Symlink;

/// Writes every version of the tenants' objects that the devices have. An object that cannot be
/// read is reported, and stops no other. A fault of the destination ends the run.
record Salvage(Catalog catalog, PlainVersion.Keys keys, Destination destination, Report report) {
  void run(List<SalvagedDevice> devices) throws IOException {
    for (SalvagedDevice device : devices) {
      report.tell("reading " + device.root());
      catalog.add(device);
      for (String doubt : device.doubts()) {
        report.add(
            doubt + ": unless another disk has its records, objects are missing or outdated");
      }
    }
    // So an object `a` does not take the name of the directory that `a/b` needs.
    catalog.forEachNameBackwards(
        path -> {
          if (!path.account().startsWith(".")) {
            for (SalvagedVersion version : catalog.versions(path)) {
              report.add(path, version, salvage(path, version));
            }
          }
        });
    catalog.forEachUnnamed(
        hash ->
            report.add(
                "not written: the object with the hash "
                    + hash
                    + ": its name is lost with its record"));
  }

  private Report.Outcome salvage(ObjectPath path, SalvagedVersion stored) throws IOException {
    Path file = destination.scratch().resolve("file");
    try {
      PlainVersion version = new PlainVersion(path, stored, keys);
      Optional<Symlink> link = Symlink.of(version.attributes());
      if (link.isPresent()) {
        return new Report.Link(link.get().from(path).toString());
      }
      if (!destination.hasRoomFor(version.content().length())) {
        return new Report.Problem(
            "the destination has no room for its " + Words.size(version.content().length()));
      }
      long size = write(version, file);
      return new Report.Written(
          destination.keep(file, path, stored), size, version.modified(), version.metadata());
    } catch (Unreadable | HttpFault | Failure e) {
      return new Report.Problem(Failures.reason(e));
    } catch (KeyProblem e) {
      return new Report.Problem("it is encrypted: " + e.text() + ". See martlet help salvage");
    } finally {
      Files.deleteIfExists(file);
    }
  }

  private long write(PlainVersion version, Path file) throws IOException {
    try (OutputStream to = Files.newOutputStream(file)) {
      new Contents(catalog, keys).write(version, to);
    }
    Files.setLastModifiedTime(file, FileTime.from(version.modified()));
    return Files.size(file);
  }
}
