package org.martlet.replicator.fragment;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.martlet.common.erasure.BodyId;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.DeviceFragments;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.http.Body;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.PathHasher;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.CodedBody;

/// A body of random bytes, and its fragments.
record SimBody(ObjectPath owner, BodyName name, CodedBody coded, byte[][] fragments) {
  private static final PathHasher HASHER = new PathHasher("", "of the test");

  static ObjectHash hash(ObjectPath owner) {
    return HASHER.hash(owner);
  }

  /// @param length of each fragment
  static SimBody of(String object, Scheme scheme, int length, Instant now, Random random) {
    int k = scheme.data();
    byte[][] fragments = new byte[scheme.fragments()][length];
    Arrays.stream(fragments).limit(k).forEach(random::nextBytes);
    ByteBuffer[] all = Arrays.stream(fragments).map(ByteBuffer::wrap).toArray(ByteBuffer[]::new);
    SimCluster.CODECS
        .of(scheme)
        .encode(Arrays.copyOf(all, k), Arrays.copyOfRange(all, k, all.length), length);
    List<Integer> crcs =
        Arrays.stream(fragments).map(bytes -> Hashing.crc32c().hashBytes(bytes).asInt()).toList();
    CodedBody coded =
        new CodedBody(
            BodyId.create(now, random),
            SimCluster.POLICY,
            0,
            scheme,
            (long) k * length,
            crcs.getFirst(),
            crcs,
            now.plus(SimCluster.TIMES.commitWindow()));
    ObjectPath owner = ObjectPath.object("a", "c", object);
    return new SimBody(owner, new BodyName(hash(owner), coded.id()), coded, fragments);
  }

  /// The fragment that the primary of a row holds.
  FragmentName inRow(int row) {
    return name.fragment(coded.scheme().isCopies() ? 0 : row);
  }

  void write(int row, DeviceFragments device) throws ReplicaFault {
    int index = inRow(row).index();
    assertThat(device.write(owner, coded, index, Body.of(fragments[index]))).isTrue();
  }
}
