package org.martlet.e2e.collectors;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.martlet.e2e.machine.UpMachine;

/// Every way in which bytes get into a cluster, or to another place in it.
enum Writer {
  PUT(ClientWriters::put),
  MULTIPART(ClientWriters::multipart),
  COPY(ClientWriters::copy),
  COPY_ONTO_ITSELF(ClientWriters::copyOntoItself),
  PART_COPY(ClientWriters::partCopy),
  RENAME(ClientWriters::rename),
  STATIC_LARGE_OBJECT(ClientWriters::staticLargeObject),
  DYNAMIC_LARGE_OBJECT(ClientWriters::dynamicLargeObject),
  VERSIONS_LOCATION(ClientWriters::versionsLocation),
  HISTORY_LOCATION(ClientWriters::historyLocation),
  IMPORT(SiteWriters::importFromS3),
  IMPORT_FROM_SWIFT(SiteWriters::importFromSwift),
  READ_THROUGH(SiteWriters::readThrough),
  MIRROR_DESTINATION(SiteWriters::mirrorDestination),
  MIRROR_SOURCE(SiteWriters::mirrorSource),
  CONTAINER_SYNC(SiteWriters::containerSync),
  RESTORE(Rewriters::restore),
  TRANSITION(Rewriters::transition),
  CHANGE_OF_POLICY(Rewriters::changeOfPolicy),
  ENCRYPTION(Rewriters::encryption);

  private interface Steps {
    void run(Workspace work) throws IOException;
  }

  private final Steps steps;

  Writer(Steps steps) {
    this.steps = steps;
  }

  /// Each has an account of its own, at both sites.
  String account() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /// Returns when all is stored, and the originals are deleted.
  List<Stored> write(UpMachine cluster, UpMachine secondSite) throws IOException {
    try (Account here = Account.of(cluster, account());
        Account there = Account.of(secondSite, account())) {
      Workspace work = new Workspace(here, there, new ArrayList<>());
      steps.run(work);
      assertThat(work.stored()).as("what %s has stored", this).isNotEmpty();
      return work.stored();
    }
  }
}
