package org.martlet.common.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.martlet.common.http.Headers;
import org.martlet.common.model.QueueId;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.DeviceCommand.Claim;
import org.martlet.common.protocol.DeviceCommand.Decide;
import org.martlet.common.protocol.DeviceCommand.Delete;
import org.martlet.common.protocol.DeviceCommand.DeleteVersion;
import org.martlet.common.protocol.DeviceCommand.MakeCurrent;
import org.martlet.common.protocol.DeviceCommand.Post;
import org.martlet.common.protocol.DeviceCommand.Put;
import org.martlet.common.protocol.DeviceCommand.PutMarker;
import org.martlet.common.protocol.DeviceCommand.SetRegisters;
import org.martlet.common.protocol.Transfer.Checksums;

class CommandCodecTest {
  private static final Timestamp AT = Timestamp.parse("1798300981.67512");
  private static final VersionId USUAL = VersionId.parse("1798300978.49625_000079da3d040001");
  private static final VersionId LOCKABLE = VersionId.parse("1798300980.70183_0000c57409580002");
  private static final Checksums HI = new Checksums("49f68a5c8493ec2c0bf489821c21fc3b", 0xf59dd9c2);

  private static final String STAMP = "X-Timestamp: 1798300981.67512";
  private static final String OF_USUAL =
      "X-Backend-Object-Version: 1798300978.49625_000079da3d040001";
  private static final String OF_LOCKABLE =
      "X-Backend-Object-Version: 1798300980.70183_0000c57409580002";
  private static final String KNOWN =
      "X-Backend-Etag: 49f68a5c8493ec2c0bf489821c21fc3b; X-Backend-Crc32c: f59dd9c2";
  private static final String CLAIMED = "X-Backend-Claimed: 0000000000.00000,1798300981.67512";
  private static final String BYPASS = "X-Backend-Bypass-Governance: true";
  private static final String TYPE = "Content-Type: a/b";

  /// Values that are valid for one field or another, or nearly so.
  private static final List<String> VALUES =
      List.of(
          "",
          " ",
          ",",
          "true",
          "false",
          "look",
          "suspended",
          "trailers",
          "null",
          "ON",
          "*",
          "-1",
          "0",
          "1,",
          "9".repeat(19),
          "1_",
          "1_ffffffffffffffff",
          "9999999999.999995",
          "\u00ff",
          "+1",
          "0,".repeat(200),
          "x".repeat(20_000),
          "003786912000 COMPLIANCE",
          HI.md5(),
          "f59dd9c2",
          USUAL.toString(),
          LOCKABLE.toString());

  /// @param text fields, separated by semicolons
  private static Headers head(String... text) {
    Headers headers = new Headers();
    for (String field : String.join("; ", text).split("; ", -1)) {
      String[] parts = field.split(": ", 2);
      headers.add(parts[0], parts[1]);
    }
    return headers;
  }

  private static List<String> fields(Headers headers) {
    List<String> fields = new ArrayList<>();
    headers.forEach((name, value) -> fields.add(name + ": " + value));
    return fields;
  }

  private static void assertSame(DeviceChange actual, DeviceChange expected) {
    assertThat(actual.command().getClass()).isEqualTo(expected.command().getClass());
    assertThat(actual)
        .usingRecursiveComparison()
        .withEqualsForType((a, b) -> fields(a).equals(fields(b)), Headers.class)
        .isEqualTo(expected);
  }

  private static Put put(
      Versioning versioning, Transfer transfer, Map<Register, String> registers) {
    return new Put(versioning, Optional.empty(), head(TYPE), registers, transfer);
  }

  private static DeviceChange claimed(DeviceCommand command) {
    return command.at(AT).withClaimed(List.of(Timestamp.ZERO, AT));
  }

  /// What the proxy of commit 9d5ba981 sends with a body.
  static Stream<Arguments> uploads() {
    Headers attributes =
        head(TYPE, "X-Object-Meta-m: 1; X-Delete-At: 4000000000; X-Object-Sysmeta-A: b");
    return Stream.of(
        arguments(
            new Put(Versioning.NEVER, Optional.empty(), attributes, Map.of(), Transfer.known(HI))
                .at(AT),
            "PUT",
            head(
                TYPE,
                "X-Object-Meta-m: 1; X-Delete-At: 4000000000; X-Object-Sysmeta-A: b",
                KNOWN,
                STAMP)),
        arguments(
            new Put(Versioning.NEVER, Optional.empty(), head(TYPE), Map.of(), Transfer.streamed(2))
                .at(AT),
            "PUT",
            head(TYPE, "X-Backend-Commit: trailers; X-Backend-Obj-Content-Length: 2", STAMP)),
        arguments(
            put(Versioning.SUSPENDED, Transfer.streamed(-1), Map.of()).at(AT),
            "PUT",
            head(TYPE, "X-Backend-Commit: trailers; X-Backend-Versioned: suspended", STAMP)),
        arguments(
            put(Versioning.ON, Transfer.known(HI), Map.of(Register.LEGAL_HOLD, "ON")).at(AT),
            "PUT",
            head(
                TYPE,
                KNOWN,
                "X-Backend-Register-Legal-Hold: ON; X-Backend-Versioned: true",
                STAMP)),
        arguments(
            claimed(put(Versioning.NEVER, Transfer.known(HI), Map.of(Register.TAGS, "a=b"))),
            "PUT",
            head(TYPE, KNOWN, "X-Backend-Register-Tags: a=b", CLAIMED, STAMP)));
  }

  /// What it sends to change an object, or to delete it.
  static Stream<Arguments> changes() {
    return Stream.of(
        arguments(
            new MakeCurrent(USUAL).at(AT),
            "PUT",
            head("X-Backend-Make-Current: true", OF_USUAL, STAMP)),
        arguments(
            new Post(Optional.empty(), head(TYPE)).at(AT).withOpenExpired(true),
            "POST",
            head(TYPE, "X-Backend-Open-Expired: true", STAMP)),
        arguments(
            new Post(Optional.of(VersionId.NULL), head("X-Object-Meta-A: 1")).at(AT),
            "POST",
            head("X-Object-Meta-A: 1; X-Backend-Object-Version: null", STAMP)),
        arguments(
            new SetRegisters(Optional.empty(), AT, Map.of(Register.ACL, ""), false).at(AT),
            "POST",
            head("X-Backend-Register-Acl: ; X-Backend-If-Data-Timestamp: 1798300981.67512", STAMP)),
        arguments(
            new Claim(Optional.empty(), true, false).at(AT),
            "POST",
            head("X-Backend-Claim: true", STAMP)),
        arguments(
            new Claim(Optional.empty(), false, false).at(AT),
            "POST",
            head("X-Backend-Claim: look", STAMP)),
        arguments(
            Claim.storing(Fence.parse("2,0,1")).at(AT),
            "POST",
            head(
                "X-Backend-Claim: look; X-Backend-Fence: 0000000002.00000,0000000000.00000,0000000001.00000",
                STAMP)),
        arguments(
            new Delete(Versioning.NEVER).at(AT).withEvent(Optional.of("event=x")),
            "DELETE",
            head("X-Backend-Event: event=x", STAMP)),
        arguments(
            new Delete(Versioning.ON).at(AT), "DELETE", head("X-Backend-Versioned: true", STAMP)),
        arguments(new DeleteVersion(USUAL).at(AT), "DELETE", head(OF_USUAL, STAMP)));
  }

  /// What it sends for Object Lock.
  static Stream<Arguments> locks() {
    String retention = "003786912000 GOVERNANCE";
    return Stream.of(
        arguments(
            new Claim(Optional.of(LOCKABLE), true, true).at(AT),
            "POST",
            head("X-Backend-Claim: true", BYPASS, OF_LOCKABLE, STAMP)),
        arguments(
            claimed(new Decide(LOCKABLE, Map.of(Register.RETENTION, retention), false, false)),
            "POST",
            head("X-Backend-Register-Retention: " + retention, CLAIMED, OF_LOCKABLE, STAMP)),
        arguments(
            claimed(new Decide(LOCKABLE, Map.of(), true, true)),
            "POST",
            head("X-Backend-Removal: true", BYPASS, CLAIMED, OF_LOCKABLE, STAMP)),
        arguments(
            new DeleteVersion(LOCKABLE, false, true, true).at(AT),
            "DELETE",
            head("X-Backend-Removal: true", BYPASS, OF_LOCKABLE, STAMP)));
  }

  /// What background services send.
  static Stream<Arguments> services() {
    String unlisted = "X-Backend-No-Listing-Update: yes";
    return Stream.of(
        arguments(
            new DeleteVersion(VersionId.NULL).at(AT).withIfDeleteAt(OptionalLong.of(17)),
            "DELETE",
            head("X-Backend-Object-Version: null; X-If-Delete-At: 17", STAMP)),
        arguments(
            new DeleteVersion(USUAL, true, false, false).at(AT),
            "DELETE",
            head("X-Backend-If-Older: true", OF_USUAL, STAMP)),
        arguments(
            new PutMarker(USUAL, "").at(AT).withoutListingUpdate(),
            "DELETE",
            head("X-Backend-Versioned: true", OF_USUAL, unlisted, STAMP)),
        arguments(
            new Put(
                    Versioning.NEVER,
                    Optional.of(USUAL),
                    head(TYPE),
                    Map.of(),
                    Transfer.plain(HI.md5()))
                .at(AT)
                .withoutListingUpdate(),
            "PUT",
            head(TYPE, "ETag: " + HI.md5(), OF_USUAL, unlisted, STAMP)));
  }

  @ParameterizedTest
  @MethodSource({"uploads", "changes", "locks", "services"})
  void headsAreThoseOfTheProtocol(DeviceChange change, String method, Headers head) {
    Headers sent = CommandCodec.encode(change);
    assertThat(CommandCodec.method(change.command())).isEqualTo(method);
    assertThat(fields(sent)).containsExactlyInAnyOrderElementsOf(fields(head));
    assertSame(CommandCodec.decode(method, head), change);
  }

  @Test
  void trailersHaveTheChecksumsAndAttributes() {
    Headers trailers = CommandCodec.encodeTrailers(HI, head("X-Object-Sysmeta-A: b"));
    assertThat(fields(trailers)).isEqualTo(fields(head("X-Object-Sysmeta-A: b", KNOWN)));
    assertThat(CommandCodec.decodeTrailers(trailers)).isEqualTo(HI);
    assertThatThrownBy(() -> CommandCodec.decodeTrailers(trailers.remove(BackendHeaders.CRC32C)))
        .isInstanceOfSatisfying(Refused.class, e -> assertThat(e.status()).isEqualTo(422));
  }

  @Test
  void noAttributeBecomesAnInstruction() {
    Headers attributes =
        head(
            TYPE,
            "x-backend-claim: true; X-If-Delete-At: 1; X-Timestamp: 1; X-Backend-Register-Acl: .r:*",
            OF_USUAL);
    assertThat(fields(CommandCodec.encode(new Post(Optional.empty(), attributes).at(AT))))
        .containsExactly(TYPE, STAMP);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          PUT    | X-Backend-Make-Current: true         | No version is named to be made current
          PUT    | X-Backend-Commit: later              | X-Backend-Commit is not understood
          PUT    | X-Backend-Crc32c: 0                  | X-Backend-Etag is missing
          PUT    | X-Backend-Obj-Content-Length: -1     | Invalid X-Backend-Obj-Content-Length header
          PUT    | X-Backend-Register-Legal-Hold: OFF   | Invalid X-Backend-Register-Legal-Hold header
          POST   | X-Backend-Register-Tags: a=b         | Missing X-Backend-If-Data-Timestamp header
          POST   | X-Backend-Claimed: 1,                | Invalid X-Backend-Claimed header
          DELETE | X-Backend-Object-Version: latest     | Invalid X-Backend-Object-Version header
          DELETE | X-If-Delete-At: soon                 | Non-integer X-If-Delete-At
          """)
  void aRefusalNamesTheField(String method, String field, String message) {
    assertThatThrownBy(() -> CommandCodec.decode(method, head(field, STAMP)))
        .isInstanceOfSatisfying(Refused.class, e -> assertThat(e.status()).isEqualTo(400))
        .hasMessage(message);
  }

  @Property(tries = 300)
  void changesComeBackAsTheyWereSent(@ForAll Random random) {
    DeviceChange change = change(random);
    Headers sent = CommandCodec.encode(change);
    assertSame(CommandCodec.decode(CommandCodec.method(change.command()), sent), change);
  }

  @Test
  @Tag("slow")
  void aDamagedHeadIsRefusedOrMeansAChangeThatCanBeSent() {
    Random random = new Random(1);
    Set<Class<?>> outcomes = new HashSet<>();
    for (int i = 0; i < 10_000; i++) {
      Headers head = damaged(random);
      DeviceChange change;
      try {
        change = CommandCodec.decode(any(random, List.of("PUT", "POST", "DELETE")), head);
      } catch (Refused refused) {
        assertThat(refused.status()).isEqualTo(400);
        outcomes.add(Refused.class);
        continue;
      }
      outcomes.add(change.command().getClass());
      Headers sent = CommandCodec.encode(change);
      DeviceChange again = CommandCodec.decode(CommandCodec.method(change.command()), sent);
      assertThat(fields(CommandCodec.encode(again))).isEqualTo(fields(sent));
    }
    assertThat(outcomes)
        .contains(DeviceCommand.class.getPermittedSubclasses())
        .contains(Refused.class);
  }

  /// A valid head that has lost fields, and has got some of another command, with any values.
  private static Headers damaged(Random random) {
    Headers head = CommandCodec.encode(change(random)).removeIf(name -> random.nextInt(20) == 0);
    CommandCodec.encode(change(random))
        .forEach(
            (name, value) -> {
              switch (random.nextInt(10)) {
                case 0, 1 -> head.add(name, value);
                case 2 -> head.set(name, any(random, VALUES));
                case 3 -> head.set(name, value.substring(random.nextInt(value.length() + 1)));
                default -> {}
              }
            });
    return head;
  }

  private static DeviceChange change(Random random) {
    return new DeviceChange(
        command(random),
        clock(random),
        maybe(random, "event=a&rule=%C3%BC"),
        Stream.generate(() -> clock(random)).limit(random.nextInt(4)).toList(),
        random.nextBoolean()
            ? OptionalLong.empty()
            : OptionalLong.of(random.nextLong(10_000_000_000L)),
        random.nextBoolean(),
        random.nextBoolean(),
        random.nextBoolean(),
        random.nextBoolean(),
        random.longs(random.nextInt(3), 0, Long.MAX_VALUE).mapToObj(QueueId::new).toList());
  }

  private static DeviceCommand command(Random random) {
    VersionId version = any(random, List.of(VersionId.NULL, USUAL, LOCKABLE));
    VersionId unlockable = version.isLockable() ? USUAL : version;
    Optional<VersionId> named = maybe(random, version);
    Versioning versioning = any(random, List.of(Versioning.values()));
    Map<Register, String> registers = registers(random);
    boolean bypass = random.nextBoolean();
    return switch (random.nextInt(9)) {
      case 0 -> new Put(versioning, named, attributes(random), registers, transfer(random));
      case 1 ->
          random.nextBoolean()
              ? new MakeCurrent(version)
              : new DeviceCommand.Rewrite(version, "0a1b", attributes(random), transfer(random));
      case 2 -> new Post(named, attributes(random), maybe(random, clock(random)));
      case 3 -> {
        registers.putIfAbsent(Register.TAGS, "");
        boolean locks = registers.keySet().stream().anyMatch(Register::isLock);
        yield new SetRegisters(
            locks ? maybe(random, unlockable) : named, clock(random), registers, bypass);
      }
      case 4 -> new Claim(named, random.nextBoolean(), bypass);
      case 5 -> new Decide(LOCKABLE, registers, random.nextBoolean(), bypass);
      case 6 -> new Delete(versioning, bypass);
      case 7 -> new PutMarker(unlockable, "old-id");
      default -> new DeleteVersion(version, random.nextBoolean(), random.nextBoolean(), bypass);
    };
  }

  private static Headers attributes(Random random) {
    return head(
            TYPE,
            "x-object-meta-\u00fc: 1; X-Object-Meta-A: ; X-Object-Meta-A: 2; Expires: 0",
            "X-Backend-Container-Update-Override-Size: 3")
        .removeIf(name -> random.nextBoolean());
  }

  private static Map<Register, String> registers(Random random) {
    Map<Register, String> registers =
        new EnumMap<>(
            Map.of(
                Register.TAGS,
                "a=b",
                Register.ACL,
                ".r:*",
                Register.RETENTION,
                "003786912000 COMPLIANCE",
                Register.LEGAL_HOLD,
                "ON"));
    registers.replaceAll((register, value) -> random.nextBoolean() ? value : "");
    registers.keySet().removeIf(register -> random.nextBoolean());
    return registers;
  }

  private static Transfer transfer(Random random) {
    if (random.nextInt(8) == 0) {
      return Transfer.kept(HI.md5(), random.nextLong(1L << 50));
    }
    Optional<Checksums> checksums = maybe(random, new Checksums(HI.md5(), random.nextInt()));
    return new Transfer(
        checksums,
        checksums.isEmpty() && random.nextBoolean(),
        random.nextBoolean() ? OptionalLong.empty() : OptionalLong.of(random.nextLong(1L << 50)),
        maybe(random, HI.md5()),
        false);
  }

  private static Timestamp clock(Random random) {
    long offset = random.nextBoolean() ? 0 : random.nextLong(Long.MAX_VALUE);
    return new Timestamp(random.nextLong(Timestamp.MAX_TICKS + 1), offset);
  }

  private static <T> Optional<T> maybe(Random random, T value) {
    return random.nextBoolean() ? Optional.of(value) : Optional.empty();
  }

  private static <T> T any(Random random, List<T> values) {
    return values.get(random.nextInt(values.size()));
  }
}
