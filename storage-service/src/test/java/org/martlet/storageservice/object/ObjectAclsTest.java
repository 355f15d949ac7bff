package org.martlet.storageservice.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.clusterclient.backend.FakeCluster;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ByteSize;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Register;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.storageservice.AnyCaller;
import org.martlet.storageservice.FixedInfo;
import org.martlet.storageservice.ObjectLayers;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.PublicAcl;
import org.martlet.storageservice.container.SharedMemory;
import org.martlet.storageservice.scope.ScopeKeys;

class ObjectAclsTest {
  private final FakeCluster fake = new FakeCluster();
  private final FixedInfo info =
      new FixedInfo().account("a").account("b").container("a", "c").container("b", "c");
  private final ObjectLayers layers =
      ObjectLayers.over(
          fake.cluster,
          fake.cluster::read,
          new ObjectAccess(info),
          new TimestampSource(fake.clock()),
          ObjectConfig.defaults(),
          ByteSize.ofMiB(8),
          100,
          new SharedMemory(1 << 30),
          ScopeKeys.NONE,
          Coding.none(fake.cluster, new ObjectAccess(info)));

  /// Somebody may write to an object without owning it.
  @Test
  void nobodyOpensAnObjectThroughALink() throws Exception {
    Caller caller = new AnyCaller();
    ObjectPath theirs = ObjectPath.object("b", "c", "secret");
    ObjectPath link = ObjectPath.object("a", "c", "link");
    Headers plain = Headers.of("Content-Type", "text/plain");
    layers
        .objects()
        .write(
            caller, theirs, new Objects.NewObject(plain, Optional.empty()), Body.of(new byte[5]));
    Headers leading =
        new Symlink(Optional.of("b"), "c", "secret", Optional.empty(), OptionalLong.empty())
            .addTo(plain.copy());
    layers
        .objects()
        .write(caller, link, new Objects.NewObject(leading, Optional.empty()), Body.empty());

    assertThatThrownBy(
            () -> layers.acls().replace(caller, link, Optional.empty(), PublicAcl.EVERYBODY))
        .isInstanceOfSatisfying(
            Failure.class, failure -> assertThat(failure.kind()).isEqualTo(Failure.Kind.INVALID));
    assertThatThrownBy(() -> layers.acls().read(caller, link, Optional.empty()))
        .isInstanceOf(Failure.class);
    assertThat(layers.acls().read(caller, theirs, Optional.empty()).get(Register.ACL.header()))
        .isNull();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "'' | .r:* | .r:*",
        ".r:*,.rlistings | .r:-* | .r:-*",
        ".r:*,test:reader,.rlistings,.authenticated | .r:-* | test:reader,.r:-*",
        "x,.r:.example.com | .authenticated | x,.authenticated",
      })
  void anAclOfItsOwnReplacesWhatEverybodyHas(String container, String own, String counts) {
    info.container("a", "c", "X-Container-Read", container);
    assertThat(info.containerInfo("a", "c").forObject(own).readAcl()).isEqualTo(counts);
  }
}
