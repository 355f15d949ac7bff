package org.martlet.objectserver.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Lists;
import com.google.common.hash.Hashing;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.disk.DiskOperation;
import org.martlet.common.disk.FaultyDisk;
import org.martlet.common.erasure.BodyId;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.DeviceFragments;
import org.martlet.common.fragment.FragmentFrame;
import org.martlet.common.fragment.FragmentFrame.Whole;
import org.martlet.common.fragment.FragmentHint;
import org.martlet.common.fragment.FragmentLists;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.fragment.FragmentsHere.Described;
import org.martlet.common.fragment.HttpDeviceFragments;
import org.martlet.common.fragment.ListedFragment;
import org.martlet.common.fragment.PageParser;
import org.martlet.common.http.Body;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.PathHasher;
import org.martlet.common.peer.Budget;
import org.martlet.common.peer.CallEnvironment;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.CodedBody;
import org.martlet.common.replication.HashRange;

/// The requests with which repair moves many fragments at once, through their client.
class FragmentPagesIT {
  private static final int CODED = 1;
  private static final int HOME = 1;

  private final Random random = new Random(1);
  @TempDir Path root;
  private ObjectNode node;
  private DeviceFragments device;

  @BeforeEach
  void start() throws Exception {
    node = new ObjectNode(root);
    device = connect(node.endpoint());
  }

  @AfterEach
  void stop() {
    node.close();
    assertThat(node.budget.left()).as("memory given back").isEqualTo(8 << 20);
    assertThat(node.buffers.outstanding()).as("buffers given back").isZero();
  }

  private DeviceFragments connect(Endpoint server) {
    var wire =
        new CallEnvironment(node.client, node.signature, RequestTimeouts.LONG, Budget.unlimited());
    return new HttpDeviceFragments(new DeviceCalls(wire, server, "sda"));
  }

  private Whole fragment(int length) {
    return fragment(length, HOME);
  }

  private Whole fragment(int length, int index) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    int crc = Hashing.crc32c().hashBytes(bytes).asInt();
    BodyId id = BodyId.create(node.clock.instant(), random);
    CodedBody body =
        new CodedBody(
            id,
            CODED,
            0,
            new Scheme(2, 1),
            2L * length,
            crc,
            List.of(crc, crc, crc),
            node.clock.instant());
    ObjectPath owner = ObjectPath.object("a", "\0c", "ü +&=%?/" + random.nextInt());
    FragmentName name = new BodyName(new PathHasher("", "test").hash(owner), id).fragment(index);
    return new Whole(new FragmentFrame(name, new Described(owner, body)), bytes);
  }

  private static List<FragmentName> names(List<Whole> page) {
    return page.stream().map(one -> one.frame().name()).toList();
  }

  private static Map<FragmentFrame, ByteBuffer> contents(List<Whole> page) {
    Map<FragmentFrame, ByteBuffer> contents = new LinkedHashMap<>();
    page.forEach(one -> contents.put(one.frame(), ByteBuffer.wrap(one.bytes())));
    return contents;
  }

  /// The whole fragments, in the order of their arrival.
  private static Map<FragmentFrame, ByteBuffer> read(DeviceFragments from, List<Whole> page)
      throws ReplicaFault {
    Map<FragmentFrame, ByteBuffer> found = new LinkedHashMap<>();
    from.readPage(
        CODED,
        names(page),
        frame ->
            new PageParser.Receiver() {
              private final ByteBuffer bytes = ByteBuffer.allocate(frame.length());

              @Override
              public void bytes(ByteBuffer piece) {
                bytes.put(piece);
              }

              @Override
              public void end() {
                found.put(frame, bytes.flip());
              }
            });
    return found;
  }

  private List<Path> files(String folder) throws IOException {
    try (Stream<Path> all = Files.walk(root.resolve("sda/" + folder))) {
      return all.filter(Files::isRegularFile).toList();
    }
  }

  private void damage(Path file, int offset) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[offset] ^= 1;
    Files.write(file, bytes);
  }

  @Test
  void aPageComesBackInTheOrderOfTheLogWithoutWhatIsAbsentOrDamaged() throws Exception {
    List<Whole> page = Stream.generate(() -> fragment(5000)).limit(20).toList();
    assertThat(device.writePage(CODED, page)).hasSize(20).containsOnly(true);
    assertThat(device.writePage(CODED, page)).as("again").containsOnly(true);
    damage(files("volumes").getFirst(), 3000);
    List<Whole> asked = new ArrayList<>(page.reversed());
    asked.add(fragment(1));

    assertThat(read(device, asked)).containsExactlyEntriesOf(contents(page.subList(1, 20)));
    assertThat(device.takeHints(10))
        .containsExactly(
            new FragmentHint(CODED, names(page).getFirst(), FragmentHint.Reason.DAMAGED));
  }

  @Test
  void longFragmentsGoIntoVolumesUnlessTheOperatorHasChangedTheLimit() throws Exception {
    List<Whole> first = List.of(fragment(ObjectNode.INLINE + 1), fragment(1 << 20));
    assertThat(device.writePage(CODED, first)).containsOnly(true);
    assertThat(files("blobs")).hasSize(2);
    node.stop();
    node.inlineLimit = 256 << 10;
    node.start();
    device = connect(node.endpoint());

    List<Whole> second = List.of(fragment(FragmentFrame.MAX_FRAGMENT), fragment(1 << 20));
    assertThat(device.writePage(CODED, second)).containsOnly(true);
    assertThat(files("blobs")).hasSize(2);
    assertThat(read(device, first)).isEqualTo(contents(first));
    assertThat(read(device, second)).isEqualTo(contents(second));
  }

  @Test
  void wrongBytesAreRefusedAloneAndAFragmentOfAnotherDeviceLeavesAHint() throws Exception {
    Whole wrong = new Whole(fragment(100).frame(), new byte[100]);
    Whole misplaced = fragment(100, 0);
    List<Whole> page = List.of(fragment(100), wrong, misplaced);

    assertThat(device.writePage(CODED, page)).containsExactly(true, false, true);
    assertThat(read(device, page)).hasSize(2).doesNotContainKey(wrong.frame());
    assertThat(device.takeHints(10))
        .containsExactly(
            new FragmentHint(CODED, misplaced.frame().name(), FragmentHint.Reason.HANDOFF));
  }

  @Test
  void nothingOfAMalformedPageIsStored() throws Exception {
    Whole good = fragment(100);
    Whole other = fragment(100);
    Described stolen =
        new Described(good.frame().described().owner(), other.frame().described().body());
    Map<String, Whole> bad =
        Map.of(
            "another owner",
                new Whole(new FragmentFrame(other.frame().name(), stolen), other.bytes()),
            "cut short", new Whole(other.frame(), new byte[99]));
    bad.forEach(
        (message, one) ->
            assertThatThrownBy(() -> device.writePage(CODED, List.of(good, one)))
                .hasMessageContaining("400")
                .hasMessageContaining(message));
    assertThatThrownBy(() -> device.writePage(0, List.of(good))).hasMessageContaining("policy");
    List<Whole> many = Stream.generate(() -> fragment(1)).limit(1001).toList();
    assertThatThrownBy(() -> device.writePage(CODED, many)).hasMessageContaining("413");
    assertThat(node.store().statistics(CODED).fragments()).isZero();
  }

  @Test
  void aFullDiskSaysSo() throws Exception {
    assertThat(device.writePage(CODED, List.of(fragment(100)))).containsOnly(true);
    node.faults.inject(DiskOperation.WRITE, FaultyDisk.Fault.NO_SPACE);

    assertThatThrownBy(() -> device.writePage(CODED, List.of(fragment(100))))
        .isInstanceOfSatisfying(
            ReplicaFault.class,
            fault -> assertThat(fault.kind()).isEqualTo(ReplicaFault.Kind.FULL));
  }

  @Test
  void severalRangesAreListedTogether() throws Exception {
    List<Whole> page = Stream.generate(() -> fragment(1)).limit(9).toList();
    device.writePage(CODED, page);
    assertListsSomeRanges(device, page);
    List<HashRange> backwards = ranges(names(page).stream().sorted().toList().reversed());
    Body list = Body.of(FragmentLists.RANGES.encode(backwards));
    String target = "/sda/fragments/list?policy=1&limit=10";
    assertThat(node.exchange("POST", target, list, new Headers(), true).text())
        .contains("not in ascending order");
  }

  private static List<HashRange> ranges(List<FragmentName> names) {
    return Lists.transform(names, name -> new HashRange(name.body().hash(), name.body().hash()));
  }

  private static void assertListsSomeRanges(DeviceFragments from, List<Whole> stored)
      throws ReplicaFault {
    List<FragmentName> all = names(stored).stream().sorted().toList();
    List<FragmentName> some = List.of(all.get(0), all.get(2), all.get(3), all.get(5), all.get(7));
    assertThat(from.listAll(CODED, ranges(some), Optional.of(some.get(1)), 2))
        .map(ListedFragment::name)
        .isEqualTo(some.subList(2, 4));
    assertThat(from.listAll(CODED, ranges(some), Optional.empty(), 1000))
        .map(ListedFragment::name)
        .isEqualTo(some);
  }
}
