package org.martlet.storageservice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.martlet.clusterclient.object.Refusal;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.storageservice.classes.StorageClasses;
import org.martlet.storageservice.container.AccountLimits;
import org.martlet.storageservice.container.Accounts;
import org.martlet.storageservice.container.CachedInfo;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.object.CurrentObject;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.object.ObjectLayer;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.object.WriteCondition;

/// Renames while others change the object.
class ObjectRenamesTest {
  private static final ObjectPath FROM = ObjectPath.object("a", "c", "from");
  private static final ObjectPath TO = ObjectPath.object("a", "c", "to");

  private final MemoryObjects memory = new MemoryObjects();
  private final Caller caller = new AnyCaller();
  private Runnable afterTheCopy = () -> {};
  private Runnable beforeTheDeletion = () -> {};
  private Runnable atTheStamp = () -> {};
  private ObjectRenames renames;

  /// Lets others act between the steps, and deletes only the body that a condition names.
  private final class Interrupted extends ObjectLayer {
    Interrupted() {
      super(memory);
    }

    @Override
    public Stored write(Caller by, ObjectPath path, NewObject object, Body body)
        throws InterruptedException {
      Stored stored = below.write(by, path, object, body);
      set(path, BackendHeaders.DATA_TIMESTAMP, stored.at());
      afterTheCopy.run();
      return stored;
    }

    @Override
    public void copiedReference(Caller by, String account) {
      atTheStamp.run();
    }

    @Override
    public Deleted delete(Caller by, ObjectPath path, Optional<WriteCondition> condition)
        throws InterruptedException {
      if (path.equals(FROM)) {
        beforeTheDeletion.run();
      }
      Headers found = memory.read(by, path, Reading.head()).attributes();
      condition.ifPresent(wanted -> wanted.mustHold(CurrentObject.in(found)));
      return below.delete(by, path);
    }
  }

  private void set(ObjectPath path, String clock, Timestamp at) {
    memory.all.get(path).attributes().set(clock, at.internal());
  }

  @BeforeEach
  void storeAnObject() throws InterruptedException {
    MemoryListings servers = new MemoryListings(any -> {});
    CachedInfo cache = new CachedInfo(servers, Duration.ofNanos(1), 1 << 20, Ticker.systemTicker());
    StoragePolicies policies =
        new StoragePolicies(List.of(new StoragePolicy(0, "gold", true, false)));
    TimestampSource clock = new TimestampSource(() -> Instant.ofEpochSecond(1));
    Accounts accounts = new Accounts(servers, cache, clock, policies, true);
    Containers containers = new Containers(servers, accounts, cache, policies, AccountLimits.NONE);
    containers.put(caller, ObjectPath.container("a", "c"), new Headers(), Optional.empty());
    ObjectAccess access = new ObjectAccess(cache);
    var classes = new StorageClasses(policies, access, (of, to) -> Optional.empty());
    renames = new ObjectRenames(new Interrupted(), new Interrupted(), access, containers, classes);
    memory.keep(FROM, "text");
    set(FROM, BackendHeaders.DATA_TIMESTAMP, Timestamp.ofTicks(5));
  }

  private void assertThatItKeepsItsName() {
    assertThatThrownBy(() -> renames.rename(caller, FROM, TO))
        .isInstanceOfSatisfying(
            Failure.class, failure -> assertThat(failure.kind()).isEqualTo(Failure.Kind.CONFLICT));
    assertThat(memory.all).containsOnlyKeys(FROM);
  }

  @Test
  void anUndisturbedObjectHasOnlyItsNewName() throws InterruptedException {
    renames.rename(caller, FROM, TO);
    assertThat(memory.all).containsOnlyKeys(TO);
  }

  @Test
  void anObjectThatIsWrittenAtTheLastMomentStaysEvenWithTheSameContent() {
    beforeTheDeletion = () -> set(FROM, BackendHeaders.DATA_TIMESTAMP, Timestamp.ofTicks(6));
    assertThatItKeepsItsName();
  }

  @Test
  void anAclThatIsSetDuringTheCopyIsNotLost() {
    afterTheCopy = () -> set(FROM, BackendHeaders.ACL_TIMESTAMP, Timestamp.ofTicks(6));
    assertThatItKeepsItsName();
  }

  @Test
  void aRenameWhoseStampFailsCanBeRepeated() throws InterruptedException {
    memory.all.get(FROM).attributes().set(Attributes.DLO_MANIFEST, "c/segments");
    Failure refusal = Failure.of(Refusal.unavailable("no majority"));
    atTheStamp =
        () -> {
          throw refusal;
        };
    assertThatThrownBy(() -> renames.rename(caller, FROM, TO)).isSameAs(refusal);
    assertThat(memory.all).containsOnlyKeys(FROM);

    atTheStamp = () -> assertThat(memory.all).containsOnlyKeys(FROM, TO);
    renames.rename(caller, FROM, TO);
    assertThat(memory.all).containsOnlyKeys(TO);
  }
}
