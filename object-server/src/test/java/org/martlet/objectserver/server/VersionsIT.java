package org.martlet.objectserver.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Facet;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.PathHasher;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.LedgerMark;
import org.martlet.common.protocol.ListingRow;
import org.martlet.common.protocol.RowReport;
import org.martlet.common.protocol.Standing;
import org.martlet.common.replication.ForgetItem;
import org.martlet.common.replication.MergeResult;
import org.martlet.common.replication.NameList;
import org.martlet.common.replication.RecordEntry;
import org.martlet.common.replication.RecordList;
import org.martlet.objectserver.server.ObjectNode.Answer;
import org.martlet.objectserver.server.device.ObjectRings;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.store.DueTargets;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.Precondition;

/// Versions, registers, exclusive writes and queues, as a proxy asks for them.
class VersionsIT {
  private static final String VERSIONED = "X-Backend-Versioned";
  private static final String VERSION = "X-Backend-Object-Version";

  @TempDir private Path root;
  private ObjectNode node;

  @BeforeEach
  void start() throws Exception {
    node = new ObjectNode(Files.createDirectory(root.resolve("one")));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private static String at(int second) {
    return (1_700_000_000 + second) + ".00000";
  }

  private Answer put(int second, String body, String... more) throws Exception {
    Headers headers =
        Headers.of("X-Timestamp", at(second), "Content-Type", "text/plain")
            .add("X-Backend-No-Listing-Update", "yes")
            .addAll(Headers.of(more));
    return node.send("PUT", "/a/c/o", Body.of(body.getBytes(StandardCharsets.UTF_8)), headers);
  }

  private Answer send(String method, int second, String... more) throws Exception {
    Headers headers =
        Headers.of("X-Timestamp", at(second))
            .add("X-Backend-No-Listing-Update", "yes")
            .addAll(Headers.of(more));
    return node.send(method, "/a/c/o", Body.empty(), headers);
  }

  private Answer get(String... headers) throws Exception {
    return node.send("GET", "/a/c/o", headers);
  }

  @Test
  void aManifestWithTheMarkOfAnotherNameIsRefused() throws Exception {
    LedgerMark mark =
        new LedgerMark("0".repeat(32), 0, ObjectPath.container(".uploads_a", "c~parts-0"));
    String foreign =
        mark.addedTo(new Headers(), ObjectPath.object("a", "c", "source"), 0)
            .get(Attributes.UPLOAD_LEDGER);
    Answer refused = put(1, "[]", Attributes.UPLOAD_LEDGER, foreign);
    assertThat(refused.status()).isEqualTo(400);
    assertThat(refused.text()).contains("belongs to another object");
    String own =
        mark.addedTo(new Headers(), ObjectPath.object("a", "c", "o"), 0)
            .get(Attributes.UPLOAD_LEDGER);
    assertThat(put(2, "[]", Attributes.UPLOAD_LEDGER, own).status()).isEqualTo(201);
  }

  @Test
  void anEncryptedObjectTakesOnlySealedMetadata() throws Exception {
    put(1, "ciphertext", Attributes.CRYPTO, "key", Attributes.CRYPTO_META, "first");
    assertThat(
            node.send("POST", "/a/c/o", "X-Timestamp", at(3), "X-Object-Meta-A", "clear").status())
        .isEqualTo(501);
    assertThat(
            node.send("POST", "/a/c/o", "X-Timestamp", at(2), Attributes.CRYPTO_META, "next")
                .status())
        .isEqualTo(202);
  }

  @Test
  void anOverwriteKeepsWhatThereWasAndTheNewestIsShown() throws Exception {
    assertThat(put(1, "before versions").status()).isEqualTo(201);
    Answer second = put(2, "second", VERSIONED, "true");
    assertThat(second.headers().get(VERSION)).isEqualTo(at(2));
    assertThat(put(3, "third", VERSIONED, "true").status()).isEqualTo(201);
    node.stop();
    node.start();
    assertThat(get().text()).isEqualTo("third");
    assertThat(get().headers().get(VERSION)).isEqualTo(at(3));
    assertThat(get(VERSION, at(2)).text()).isEqualTo("second");
    assertThat(get(VERSION, "null").text()).isEqualTo("before versions");
    assertThat(put(2, "second", VERSIONED, "true").status()).isEqualTo(409);
  }

  @Test
  void aLateVersionIsKeptAndDoesNotBecomeCurrent() throws Exception {
    put(5, "new", VERSIONED, "true");
    assertThat(put(4, "old", VERSIONED, "true").status()).isEqualTo(201);
    assertThat(get().text()).isEqualTo("new");
    assertThat(get(VERSION, at(4)).text()).isEqualTo("old");
  }

  @Test
  void aDeleteLeavesAMarkerAndRemovingThatShowsTheObjectAgain() throws Exception {
    put(1, "one", VERSIONED, "true");
    Answer deleted = send("DELETE", 2, VERSIONED, "true");
    assertThat(deleted.status()).isEqualTo(204);
    assertThat(deleted.headers().get("X-Backend-Delete-Marker")).isEqualTo("true");
    Answer hidden = get();
    assertThat(hidden.status()).isEqualTo(404);
    assertThat(hidden.headers().get("X-Backend-Delete-Marker")).isEqualTo("true");
    assertThat(hidden.headers().get(VERSION)).isEqualTo(at(2));
    send("DELETE", 3, VERSION, at(2));
    assertThat(get().text()).isEqualTo("one");
    assertThat(send("DELETE", 4, VERSION, at(1)).status()).isEqualTo(204);
    assertThat(get().status()).isEqualTo(404);
    assertThat(get().headers().get("X-Backend-Delete-Marker")).isNull();
  }

  @Test
  void aRemovalOfAnOldVersionLeavesTheCurrentOne() throws Exception {
    for (int second = 1; second < 4; second++) {
      put(second, "body " + second, VERSIONED, "true");
    }
    String ifOlder = "X-Backend-If-Older";
    assertThat(send("DELETE", 4, VERSION, at(1), ifOlder, "true").status()).isEqualTo(204);
    assertThat(send("DELETE", 4, VERSION, at(3), ifOlder, "true").status()).isEqualTo(409);
    send("DELETE", 5, VERSION, at(3));
    assertThat(send("DELETE", 6, VERSION, at(2), ifOlder, "true").status()).isEqualTo(409);
    assertThat(get().text()).isEqualTo("body 2");
  }

  @Test
  void whatExpiresUncoversNoOlderVersion() throws Exception {
    put(1, "before versions", "X-Delete-At", "1700000020");
    put(2, "two", VERSIONED, "true");
    put(3, "three", VERSIONED, "true", "X-Delete-At", "1700000010");
    assertThat(send("DELETE", 10, VERSION, at(3), "X-If-Delete-At", "1700000010").status())
        .isEqualTo(204);
    assertThat(get().status()).isEqualTo(404);
    assertThat(get().headers().get("X-Backend-Delete-Marker")).isEqualTo("true");
    assertThat(get(VERSION, at(2)).text()).isEqualTo("two");
    send("DELETE", 11, VERSION, at(3));
    assertThat(get().text()).isEqualTo("two");
  }

  @Test
  void aClaimedDeleteNoticesThatTheExpiryHasChangedSinceTheClaim() throws Exception {
    node.store().caughtUp(0, node.clock.instant());
    put(1, "one", VERSIONED, "true", "X-Delete-At", "1800000000");
    assertThat(send("POST", 3, "X-Backend-Claim", "true").status()).isEqualTo(202);
    send("POST", 2, VERSION, at(1), "X-Delete-At", "1900000000");

    assertThat(deleteIf("1800000000").status()).isEqualTo(409);
    assertThat(get().text()).isEqualTo("one");
    assertThat(deleteIf("1900000000").status()).isEqualTo(204);
    assertThat(get(VERSION, at(1)).text()).isEqualTo("one");
  }

  private Answer deleteIf(String deleteAt) throws Exception {
    return send(
        "DELETE", 3, VERSIONED, "true", "X-Backend-Claimed", at(1), "X-If-Delete-At", deleteAt);
  }

  @Test
  void aPlainDeleteHidesVersionsToo() throws Exception {
    put(1, "one", VERSIONED, "true");
    assertThat(send("DELETE", 2).status()).isEqualTo(204);
    assertThat(get().status()).isEqualTo(404);
    assertThat(get(VERSION, at(1)).text()).isEqualTo("one");
  }

  @Test
  void anOlderVersionIsMadeCurrentUntilTheNextWrite() throws Exception {
    put(1, "one", VERSIONED, "true");
    put(2, "two", VERSIONED, "true");
    assertThat(put(3, "", "X-Backend-Make-Current", "true", VERSION, at(1)).status())
        .isEqualTo(201);
    assertThat(get().text()).isEqualTo("one");
    assertThat(send("HEAD", 3).headers().get("X-Backend-Made-Current")).isEqualTo(at(3));
    put(4, "four", VERSIONED, "true");
    assertThat(get().text()).isEqualTo("four");
  }

  @Test
  void registersSurviveAPostAndBelongToTheirBody() throws Exception {
    put(1, "one", "X-Backend-Register-Tags", "a=1");
    String tags = "X-Backend-Register-Tags";
    String data = "X-Backend-If-Data-Timestamp";
    assertThat(send("POST", 2, "X-Backend-Register-Acl", "public-read", data, at(1)).status())
        .isEqualTo(202);
    assertThat(send("POST", 3, "X-Object-Meta-A", "b").status()).isEqualTo(202);
    assertThat(send("POST", 4, tags, "a=2", data, at(1)).status()).isEqualTo(202);
    Answer shown = get();
    assertThat(shown.headers().get(tags)).isEqualTo("a=2");
    assertThat(shown.headers().get("X-Backend-Tags-Timestamp")).isEqualTo(at(4));
    assertThat(shown.headers().get("X-Backend-Register-Acl")).isEqualTo("public-read");
    assertThat(shown.headers().get("X-Object-Meta-A")).isEqualTo("b");
    put(5, "two");
    assertThat(get().headers().get(tags)).isNull();
    assertThat(send("POST", 6, tags, "late", data, at(1)).status()).isEqualTo(409);
    assertThat(send("POST", 6, tags, "nowhere").status()).isEqualTo(400);
  }

  /// Its timestamp says that it can be locked.
  private static final String LOCKABLE = "1700000001.00000_0000000000070002";

  private Answer lockable(String method, String at, String... more) throws Exception {
    Headers headers =
        Headers.of("X-Timestamp", at, "X-Backend-No-Listing-Update", "yes", VERSION, LOCKABLE)
            .addAll(Headers.of(more));
    return node.send(method, "/a/c/o", Body.empty(), headers);
  }

  @Test
  void whateverServersAskForALockedVersionStaysUntilItsTimeIsOver() throws Exception {
    assertThat(ask(node, "POST", "in-touch?whole=0", new byte[0]).status()).isEqualTo(204);
    Headers locked =
        Headers.of("X-Timestamp", LOCKABLE, "Content-Type", "text/plain", VERSIONED, "true")
            .addAll(
                Headers.of(
                    "X-Backend-Register-Retention",
                    "001800000000 COMPLIANCE",
                    "X-Backend-No-Listing-Update",
                    "yes"));
    byte[] body = "kept".getBytes(StandardCharsets.UTF_8);
    assertThat(node.send("PUT", "/a/c/o", Body.of(body), locked).status()).isEqualTo(201);
    String[][] words = {
      {VERSIONED, "true"},
      {VERSIONED, "suspended"},
      {"X-Backend-Removal", "true"},
      {"X-Backend-Claim", "true"},
      {"X-Backend-Claimed", LOCKABLE},
      {"X-Backend-Bypass-Governance", "true"},
      {"X-Backend-Open-Expired", "true"},
      {"X-If-Delete-At", "1"},
      {"X-Backend-Register-Retention", ""},
      {"X-Backend-Register-Retention", "001700000100 GOVERNANCE"},
      {"X-Backend-Register-Retention", "001799999999 COMPLIANCE"},
      {"X-Backend-Register-Legal-Hold", ""},
    };
    Random random = new Random(7);
    String claimed = at(2);
    for (int i = 0; i < 400; i++) {
      Headers more = new Headers();
      for (int j = random.nextInt(4); j > 0; j--) {
        String[] word = words[random.nextInt(words.length)];
        more.set(word[0], word[1]);
      }
      // The sender's clock may be ahead of the end of the lock.
      String now = random.nextBoolean() ? claimed : (1_700_000_010L + i * 500_000L) + ".00000";
      claimed = more.contains("X-Backend-Claim") ? now : claimed;
      List<String> all = new ArrayList<>();
      more.forEach((name, value) -> all.addAll(List.of(name, value)));
      lockable(random.nextBoolean() ? "DELETE" : "POST", now, all.toArray(new String[0]));
      assertThat(get(VERSION, LOCKABLE).text()).as("%d: %s", i, all).isEqualTo("kept");
    }
    node.clock.advance(Duration.ofSeconds(150_000_000));
    String late = "1950000000.00000";
    Answer promised = lockable("POST", late, "X-Backend-Claim", "true");
    assertThat(promised.headers().get("X-Backend-Removal")).endsWith(" free");
    String seen = promised.headers().getOr("X-Backend-Data-Timestamp", "");
    assertThat(lockable("DELETE", late, "X-Backend-Removal", "true").status()).isEqualTo(403);
    assertThat(
            lockable("POST", late, "X-Backend-Removal", "true", "X-Backend-Claimed", seen).status())
        .isEqualTo(202);
    assertThat(lockable("DELETE", "1950000001.00000", "X-Backend-Removal", "true").status())
        .isEqualTo(204);
    assertThat(get(VERSION, LOCKABLE).status()).isEqualTo(404);

    Answer again = node.send("DELETE", "/a/c/o", "X-Timestamp", "1950000002", VERSION, LOCKABLE);
    assertThat(again.status()).isEqualTo(404);
    assertThat(RowReport.row(again.headers(), "o", 0).map(ListingRow::deleted))
        .as("a proxy that finishes the removal gets the row")
        .contains(true);
  }

  @Test
  void whoLacksAVersionThatCanBeLockedWritesNoTombstone() throws Exception {
    assertThat(lockable("DELETE", at(5)).status()).isEqualTo(404);
    assertThat(lockable("DELETE", at(5), "X-Backend-Removal", "true").status()).isEqualTo(404);
    assertThat(get(VERSION, LOCKABLE).headers().get("X-Backend-Timestamp")).isNull();
  }

  @Test
  void ofTwoExclusiveWritesOneWins() throws Exception {
    assertThat(send("POST", 1, "X-Backend-Claim", "true").status())
        .as("before it has had all that others have")
        .isEqualTo(503);
    String knowsAll = "X-Backend-Knows-All";
    Answer passed = ask(node, "POST", "in-touch?policy=0", new byte[0]);
    assertThat(passed.headers().get(knowsAll)).isNull();
    passed = ask(node, "POST", "in-touch?policy=0&whole=0", new byte[0]);
    assertThat(passed.headers().get(knowsAll)).isEqualTo("true");
    passed = ask(node, "POST", "in-touch?policy=0", new byte[0]);
    assertThat(passed.headers().get(knowsAll)).as("nothing takes it back").isEqualTo("true");
    Answer first = send("POST", 10, "X-Backend-Claim", "true");
    assertThat(first.status()).isEqualTo(202);
    String seen = first.headers().get("X-Backend-Data-Timestamp");
    assertThat(send("POST", 9, "X-Backend-Claim", "true").status()).isEqualTo(409);
    assertThat(send("POST", 11, "X-Backend-Claim", "true").status()).isEqualTo(202);
    assertThat(put(10, "first", "X-Backend-Claimed", seen).status()).isEqualTo(409);
    assertThat(put(11, "second", "X-Backend-Claimed", seen).status()).isEqualTo(201);
    assertThat(get().text()).isEqualTo("second");
    Answer third = send("POST", 12, "X-Backend-Claim", "true");
    assertThat(third.headers().get("ETag")).isNotNull();
    put(13, "meanwhile");
    assertThat(
            put(12, "third", "X-Backend-Claimed", third.headers().get("X-Backend-Data-Timestamp"))
                .status())
        .isEqualTo(409);
    assertThat(get().text()).isEqualTo("meanwhile");
  }

  @Test
  void anExclusiveWriteGoesOverAnyOfTheStatesThatWereTold() throws Exception {
    node.store().caughtUp(0, node.clock.instant());
    put(5, "there");
    assertThat(send("POST", 10, "X-Backend-Claim", "true").status()).isEqualTo(202);
    assertThat(put(10, "late", "X-Backend-Claimed", "0," + at(4)).status()).isEqualTo(409);
    String states = "0," + at(5) + "," + at(10);
    assertThat(put(10, "late", "X-Backend-Claimed", states).status()).isEqualTo(201);
    Answer again = put(10, "late", "X-Backend-Claimed", states);
    assertThat(again.status()).isEqualTo(409);
    assertThat(again.headers().get("X-Backend-Timestamp")).as("it has it").isEqualTo(at(10));
  }

  /// It may have given a newer promise before it was wiped.
  @Test
  void aDeviceTakesNoExclusiveWriteByAPromiseThatAReplicaBrought() throws Exception {
    ObjectPath path = ObjectPath.object("a", "c", "o");
    ObjectKey key = ObjectKey.whole(0, new PathHasher("", "test").hash(path));
    Timestamp claim = Timestamp.parse(at(10));
    node.store()
        .submit(
            Mutation.Delete.of(
                key.with(Facet.CLAIM, Timestamp.ZERO),
                path,
                claim,
                Precondition.NONE,
                DueTargets.NONE))
        .get();
    assertThat(put(10, "mine", "X-Backend-Claimed", "0").status()).isEqualTo(503);
    assertThat(send("DELETE", 10, "X-Backend-Claimed", "0").status()).isEqualTo(503);
    node.store().caughtUp(0, node.clock.instant());
    assertThat(put(10, "mine", "X-Backend-Claimed", "0").status()).isEqualTo(201);
  }

  /// Whom the rings place it with now, and whom they did before.
  private void place(boolean now, boolean before) {
    node.rings =
        new ObjectRings() {
          @Override
          public OptionalInt replica(int policy, ObjectHash hash, String device) {
            return now ? OptionalInt.of(0) : OptionalInt.empty();
          }

          @Override
          public boolean isNewcomer(int policy, ObjectHash hash, String device) {
            return now && !before;
          }

          @Override
          public boolean wasPrimary(int policy, ObjectHash hash, String device) {
            return before;
          }
        };
  }

  @Test
  void aClaimTellsWhetherTheDeviceIsNewToTheObjectOrHasLeftIt() throws Exception {
    node.store().caughtUp(0, node.clock.instant());
    place(true, false);
    Answer newcomer = send("POST", 1, "X-Backend-Claim", "true");
    assertThat(newcomer.status()).isEqualTo(202);
    assertThat(newcomer.headers().get("X-Backend-Standing")).isEqualTo("newcomer");
    place(false, true);
    assertThat(send("POST", 2, "X-Backend-Claim", "true").status()).isEqualTo(202);
    place(false, false);
    assertThat(send("POST", 3, "X-Backend-Claim", "true").status()).isEqualTo(410);
  }

  @Test
  void readsAndChangesTellTheStandingOfTheDevice() throws Exception {
    assertStanding(1, Standing.FILLING);
    node.store().caughtUp(0, node.clock.instant());
    assertStanding(3, Standing.VOTER);
    place(true, false);
    assertStanding(5, Standing.NEWCOMER);
    place(false, true);
    assertStanding(7, Standing.VOTER);
    place(false, false);
    assertStanding(9, Standing.LEFT);
  }

  private void assertStanding(int second, Standing expected) throws Exception {
    assertThat(List.of(get(), put(second, "a"), put(0, "late"), get(), send("DELETE", second + 1)))
        .extracting(answer -> Standing.of(answer.headers()))
        .containsOnly(expected);
  }

  private Answer ask(ObjectNode of, String method, String what, byte[] body) throws Exception {
    return of.exchange(method, "/sda/replication/" + what, Body.of(body), new Headers(), true);
  }

  @Test
  void eventsAndNotesOfWhatWasReplacedWaitUntilTheyAreTaken() throws Exception {
    put(1, "parts", "X-Object-Sysmeta-Queue-If-Replaced", "upload 7");
    put(2, "two", "X-Backend-Event", "created");
    put(3, "three");
    String queue = ask(node, "GET", "queue", new byte[0]).text();
    assertThat(queue).contains("upload 7").contains("\"created\"").contains("/a/c/o");
    StringBuilder ids = new StringBuilder();
    java.util.regex.Matcher id =
        java.util.regex.Pattern.compile("\"id\":\"([0-9a-f]+)\"").matcher(queue);
    while (id.find()) {
      ids.append(id.group(1)).append('\n');
    }
    byte[] taken = ids.toString().getBytes(StandardCharsets.US_ASCII);
    assertThat(ask(node, "POST", "queue", taken).status()).isEqualTo(204);
    assertThat(ask(node, "GET", "queue", new byte[0]).text()).contains("\"entries\":[]");
    assertThat(ask(node, "POST", "queue", taken).status()).as("again").isEqualTo(204);
    assertThat(ask(node, "POST", "queue", "0011".getBytes(StandardCharsets.US_ASCII)).status())
        .isEqualTo(400);
    assertThat(get().text()).isEqualTo("three");
  }

  @Test
  void anEventHasAlsoALongTypeWithATab() throws Exception {
    String name = "n".repeat(300);
    Headers headers =
        Headers.of("X-Timestamp", at(1), "Content-Type", "a/b;\tname=" + name)
            .add("X-Backend-No-Listing-Update", "yes")
            .add("X-Backend-Event", "created");
    assertThat(node.send("PUT", "/a/c/o", Body.of(new byte[1]), headers).status()).isEqualTo(201);
    assertThat(ask(node, "GET", "queue", new byte[0]).text())
        .contains("\"Type\":\"a/b;\\tname=" + name + "\"");
  }

  @Test
  void anEventTellsWhatWasStoredAndWhetherItWasTaken() throws Exception {
    send("DELETE", 1, "X-Backend-Event", "nothing was there");
    assertThat(ask(node, "GET", "queue", new byte[0]).text()).contains("\"entries\":[]");
    put(2, "two", "X-Backend-Event", "created");
    send("DELETE", 3, "X-Backend-Event", "deleted");
    String queue = ask(node, "GET", "queue", new byte[0]).text();
    assertThat(queue)
        .contains("\"Size\":\"3\"", "\"Etag\":\"b8a9f715dbb64fd5c56e7783c6820a61\"")
        .contains("\"deleted\"");
    String id = queue.replaceFirst("(?s).*?\"id\":\"([0-9a-f]+)\".*", "$1");
    byte[] one = id.getBytes(StandardCharsets.US_ASCII);
    assertThat(ask(node, "POST", "queued", one).text()).isEqualTo("waiting\n");
    ask(node, "POST", "queue", one);
    // Behind sequence and policy comes the hash of the name.
    String other = id.substring(0, 20) + (id.charAt(20) == '0' ? '1' : '0') + id.substring(21);
    byte[] two = (id + "\n" + other).getBytes(StandardCharsets.US_ASCII);
    assertThat(ask(node, "POST", "queued", two).text()).isEqualTo("taken\nunknown\n");
  }

  @Test
  void replicasExchangeVersionsAndRegisters() throws Exception {
    put(1, "one");
    put(2, "two", VERSIONED, "true", "X-Backend-Register-Tags", "a=1");
    put(3, "three", VERSIONED, "true");
    send("DELETE", 4, VERSIONED, "true");
    put(5, "", "X-Backend-Make-Current", "true", VERSION, at(2));
    ObjectHash hash = new PathHasher("", "test").hash(ObjectPath.object("a", "c", "o"));
    try (ObjectNode other = new ObjectNode(Files.createDirectory(root.resolve("two")))) {
      List<RecordEntry> listed = new ArrayList<>();
      String from = hash.toString();
      while (from != null) {
        Answer page =
            ask(node, "GET", "records?policy=0&limit=2&from=" + from + "&to=" + hash, new byte[0]);
        listed.addAll(RecordList.decode(page.body()));
        from = page.headers().get("X-Backend-Next-Hash");
      }
      assertThat(listed).hasSize(5);
      byte[] names = NameList.encode(listed.stream().map(RecordEntry::name).toList());
      byte[] frames = ask(node, "POST", "fetch?policy=0", names).body();
      assertThat(merge(other, frames)).containsOnly(MergeResult.Outcome.MERGED);
      Answer current = other.send("GET", "/a/c/o");
      assertThat(current.text()).isEqualTo("two");
      assertThat(current.headers().get("X-Backend-Register-Tags")).isEqualTo("a=1");
      assertThat(digests(other)).isEqualTo(digests(node));
    }
  }

  @Test
  void aRewriteKeepsTheAgeAndQueuesNoEvent() throws Exception {
    put(1, "plain", "X-Backend-Event", "created");
    String queue = ask(node, "GET", "queue", new byte[0]).text();
    String state = node.send("HEAD", "/a/c/o").headers().get("X-Backend-State");
    put(2, "other", "X-Backend-Rewrite", state, VERSION, "null", "X-Backend-Event", "created");
    Answer read = node.send("GET", "/a/c/o");
    assertThat(read.text()).isEqualTo("other");
    assertThat(read.headers().get("X-Timestamp")).isEqualTo(at(1));
    assertThat(ask(node, "GET", "queue", new byte[0]).text()).contains("created").isEqualTo(queue);
  }

  private ByteBuffer digests(ObjectNode of) throws Exception {
    return ByteBuffer.wrap(ask(of, "GET", "roots?policy=0&part_power=4", new byte[0]).body());
  }

  private List<MergeResult.Outcome> merge(ObjectNode to, byte[] frames) throws Exception {
    Answer answer = ask(to, "POST", "merge?policy=0", frames);
    assertThat(answer.status()).as(answer.text()).isEqualTo(200);
    return MergeResult.decode(answer.body()).stream().map(MergeResult::outcome).toList();
  }

  @Test
  void aChoiceEndsWithTheLastTombstoneOfItsName() throws Exception {
    send("DELETE", 2, VERSION, at(1));
    put(5, "", "X-Backend-Make-Current", "true", VERSION, at(3));
    assertThat(purge()).as("the version may still come").containsExactly(Facet.CHOICE);
    put(3, "three", VERSIONED, "true");
    put(4, "four", VERSIONED, "true");
    send("DELETE", 6, VERSION, at(1));
    purge();
    assertThat(get().text()).isEqualTo("three");

    send("DELETE", 7, VERSION, at(3));
    send("DELETE", 8, VERSION, at(4));
    assertThat(purge()).containsExactly(Facet.CHOICE);
    assertThat(put(4, "", "X-Backend-Make-Current", "true", VERSION, at(1)).status())
        .isEqualTo(409);
    assertThat(purge()).isEmpty();
  }

  /// Purges all tombstones, and tells what is left.
  private List<Facet> purge() throws Exception {
    for (RecordEntry entry : records()) {
      ask(
          node,
          "POST",
          "forget?policy=0&reason=purged",
          ForgetItem.encode(List.of(new ForgetItem(entry.name(), entry.sequence()))));
    }
    return records().stream().map(entry -> entry.name().facet()).toList();
  }

  private List<RecordEntry> records() throws Exception {
    String all = "records?policy=0&from=" + ObjectHash.MIN + "&to=" + ObjectHash.MAX;
    return RecordList.decode(ask(node, "GET", all, new byte[0]).body());
  }
}
