package org.martlet.e2e.sources;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.wire.EventLoops;
import org.martlet.common.replication.RowNames;
import org.martlet.identity.OutgoingProxy;
import org.martlet.remote.Download;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.ObjectPage;
import org.martlet.remote.ObjectRef;
import org.martlet.remote.Remote;
import org.martlet.remote.RemoteAccess;
import org.martlet.remote.RemoteKind;
import org.martlet.remote.Source;
import org.martlet.remote.SourceBucket;
import org.martlet.remote.SourceFault;
import org.martlet.remote.SourceFault.Kind;
import org.martlet.remote.SourceVersion;
import org.martlet.remote.VersionMarker;
import org.martlet.remote.VersionPage;
import org.martlet.remote.connect.Connections;
import org.martlet.remote.connect.Connector;

/// What [Source] promises of every store.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class SourceContract {
  private static final List<String> NAMES =
      Stream.of(
              "a b",
              "a+b",
              "a%2Fb",
              "a&<b>\"",
              "a?b#c=*~",
              "d-1",
              "d.txt",
              "d/1",
              "d/2",
              "d/e-1",
              "d/e/3",
              "d-x/4",
              "d0",
              "e/1",
              "grüße",
              "\uff21",
              "\ud83d\ude00")
          .sorted(RowNames::compare)
          .toList();

  private final EventLoops loops = EventLoops.start(1);
  private final Connections connections =
      new Connections(loops, Connections.TIMEOUTS, OutgoingProxy.Choice.NONE);
  final List<String> sent = new ArrayList<>();
  final Connector connector =
      new Connector(
          access ->
              (server, request) -> {
                assertThat(request.method()).isIn("GET", "HEAD");
                sent.add(request.method() + " " + request.target());
                return connections.transport(access).send(server, request);
              },
          InstantSource.system(),
          Thread::sleep);
  RealStore store;
  Remote remote;
  Source source;

  abstract void create(String bucket) throws IOException;

  /// Stores `text/plain` with the metadata `colour: blue`.
  abstract void put(String bucket, String name, String text) throws IOException;

  abstract void delete(String bucket, String name) throws IOException;

  /// @return false if the store has no versions
  abstract boolean enableVersions(String bucket) throws IOException;

  void connect(RemoteAccess access, RemoteKind expected) throws SourceFault {
    remote = connector.discover(access);
    source = connector.open(remote);
    assertThat(remote.kind()).isEqualTo(expected);
  }

  @AfterAll
  void stop() {
    if (store != null) {
      store.close();
    }
    connections.close();
    loops.close();
  }

  @Test
  void pagesOfAnySizeHaveAllNamesInOrder() throws Exception {
    create("names");
    for (String name : NAMES) {
      put("names", name, name);
    }
    assertListings("names");
    assertThat(source.buckets("")).extracting(SourceBucket::name).contains("names");
    assertThat(source.buckets("names")).extracting(SourceBucket::name).doesNotContain("names");
  }

  @Test
  void soDoThoseOfAVersionedBucket() throws Exception {
    create("names-kept");
    enableVersions("names-kept");
    for (String name : NAMES) {
      put("names-kept", name, name);
    }
    assertListings("names-kept");
  }

  /// Stores with directories order such names in another way than S3.
  @Test
  void noPageSkipsNamesThatDifferInPunctuation() throws Exception {
    create("tangle");
    boolean keeps = enableVersions("tangle");
    Random random = new Random(1);
    List<String> written = new ArrayList<>();
    for (int i = 0; i < 60; i++) {
      String name =
          "k"
              + random
                  .ints(random.nextInt(4), 0, 4)
                  .mapToObj(List.of("-k", ".k", "d/k", "d-k")::get)
                  .collect(Collectors.joining());
      put("tangle", name, "x");
      if (keeps || !written.contains(name)) {
        written.add(name);
      }
    }
    written.sort(RowNames::compare);
    for (int limit : List.of(2, 7)) {
      List<String> listed = new ArrayList<>();
      for (var next = Optional.of(VersionMarker.START); next.isPresent(); ) {
        VersionPage page = source.versions("tangle", "", "", next.get(), limit);
        listed.addAll(names(page.versions(), page.prefixes()));
        next = page.next();
      }
      assertThat(listed).isEqualTo(written);
    }
  }

  private void assertListings(String bucket) throws Exception {
    for (int limit : List.of(1000, 3, 1)) {
      for (String prefix : List.of("", "d", "d/", "a ", "none/")) {
        for (String delimiter : List.of("", "/")) {
          assertListing(bucket, prefix, delimiter, "", limit);
        }
      }
    }
    for (String after : List.of("b", "d", "d-", "d/", "d/11", "d/e", "d/z", "z")) {
      assertListing(bucket, "", "", after, 1000);
    }
    for (String after : List.of("a", "d/1", "z")) {
      assertListing(bucket, "d/", "/", after, 2);
    }
    for (String name : NAMES) {
      assertThat(text(history(bucket, name, 1000).getFirst().in(bucket))).isEqualTo(name);
    }
  }

  private void assertListing(
      String bucket, String prefix, String delimiter, String after, int limit) throws SourceFault {
    List<String> expected =
        NAMES.stream()
            .filter(name -> name.startsWith(prefix) && RowNames.compare(name, after) > 0)
            .map(
                name -> {
                  int cut = delimiter.isEmpty() ? -1 : name.indexOf(delimiter, prefix.length());
                  return cut < 0 ? name : name.substring(0, cut + 1);
                })
            .distinct()
            .toList();
    List<String> objects = new ArrayList<>();
    for (var next = Optional.of(after); next.isPresent(); ) {
      ObjectPage page = source.objects(bucket, prefix, delimiter, next.get(), limit);
      objects.addAll(names(page.objects(), page.prefixes()));
      next = page.next();
    }
    String which = List.of(prefix, delimiter, after, limit).toString();
    assertThat(objects).as("objects " + which).isEqualTo(expected);
    List<String> versions = new ArrayList<>();
    for (var next = Optional.of(VersionMarker.after(after)); next.isPresent(); ) {
      VersionPage page = source.versions(bucket, prefix, delimiter, next.get(), limit);
      versions.addAll(names(page.versions(), page.prefixes()));
      next = page.next();
    }
    assertThat(versions).as("versions " + which).isEqualTo(expected);
  }

  private static List<String> names(List<ListedVersion> versions, List<String> prefixes) {
    assertThat(versions).extracting(ListedVersion::name).isSortedAccordingTo(RowNames::compare);
    return Stream.concat(versions.stream().map(ListedVersion::name), prefixes.stream())
        .sorted(RowNames::compare)
        .toList();
  }

  @Test
  void oneRequestDescribesAndOpensAnObject() throws Exception {
    create("plain");
    put("plain", "empty", "");
    put("plain", "o", "0123456789");
    ListedVersion listed = history("plain", "o", 10).getFirst();
    // The first question in a bucket shows whether the key may read tags at all.
    assertThat(source.tags(source.describe(ObjectRef.current("plain", "empty")))).isEmpty();
    sent.clear();
    try (Download download = source.open(listed.in("plain"), Optional.empty())) {
      SourceVersion version = download.version();
      assertThat(text(download)).isEqualTo("0123456789");
      assertThat(version.etag()).isEqualTo("781e5e245d69b566979b86e28d23f2c7");
      assertThat(version.metadata()).isEqualTo(Map.of("colour", "blue"));
      assertThat(version.headers()).containsEntry("content-type", "text/plain");
      assertThat(version.modified())
          .isBetween(listed.modified().minusSeconds(1), listed.modified().plusSeconds(1));
      assertThat(source.tags(version)).isEmpty();
      assertThat(source.parts(version)).isEmpty();
      assertThat(sent).hasSize(1);
      assertThat(source.acl(version).filter(acl -> !acl.isPrivate())).isEmpty();
    }
    Download range = source.open(listed.in("plain"), Optional.of(new ByteRange(2, 5)));
    assertThat(text(range)).isEqualTo("234");
    assertThat(range.version().size()).isEqualTo(10);
    assertThat(text(source.describe(ObjectRef.current("plain", "empty")).ref())).isEmpty();
    put("plain", "o", "other");
    assertReadFails(Kind.CHANGED, listed.in("plain"));
  }

  @Test
  void versionsComeNewestFirstAcrossPages() throws Exception {
    create("history");
    put("history", "o", "zero");
    put("history", "o2", "neighbour");
    if (!enableVersions("history")) {
      assertThat(history("history", "o", 1))
          .extracting(ListedVersion::id)
          .containsExactly(Optional.of("null"));
      return;
    }
    put("history", "o", "one");
    assertThat(text(ObjectRef.current("history", "o"))).isEqualTo("one");
    delete("history", "o");
    put("history", "o", "two");
    delete("history", "o");
    List<ListedVersion> all = history("history", "o", 1000);
    assertThat(all)
        .extracting(ListedVersion::deleteMarker)
        .containsExactly(true, false, true, false, false);
    assertThat(all)
        .extracting(ListedVersion::latest)
        .containsExactly(true, false, false, false, false);
    assertThat(history("history", "o", 1)).isEqualTo(all);
    assertThat(history("history", "o", 2)).isEqualTo(all);
    assertThat(text(all.get(1).in("history"))).isEqualTo("two");
    assertThat(text(all.get(4).in("history"))).isEqualTo("zero");
    assertThat(text(history("history", "o2", 1).getFirst().in("history"))).isEqualTo("neighbour");
    assertThat(source.versions("history", "", "", VersionMarker.after("o"), 9).versions())
        .extracting(ListedVersion::name)
        .containsExactly("o2");
    assertThat(source.objects("history", "", "", "", 9).objects())
        .extracting(ListedVersion::name)
        .containsExactly("o2");
    assertReadFails(Kind.NO_SUCH_KEY, ObjectRef.current("history", "o"));
    assertReadFails(Kind.NO_SUCH_KEY, all.getFirst().in("history"));
  }

  @Test
  void aMissingKeyIsNotAMissingBucket() throws Exception {
    create("sparse");
    put("sparse", "d/o", "there");
    for (String name : List.of("none", "d", "d/", "d//o", "x/../d/o")) {
      assertReadFails(Kind.NO_SUCH_KEY, ObjectRef.current("sparse", name));
      assertThat(history("sparse", name, 10)).as(name).isEmpty();
    }
    assertReadFails(Kind.NO_SUCH_KEY, ObjectRef.version("sparse", "d/o", "1700000000.00000"));
    assertReadFails(Kind.NO_SUCH_KEY, ObjectRef.version("sparse", "d/o", "foreign"));
    assertReadFails(Kind.NO_SUCH_BUCKET, ObjectRef.current("absent", "o"));
    assertFails(Kind.NO_SUCH_BUCKET, () -> source.bucketHeaders("absent"));
    assertFails(Kind.NO_SUCH_BUCKET, () -> source.objects("absent", "", "", "", 1));
    assertFails(Kind.NO_SUCH_BUCKET, () -> history("absent", "o", 1));
  }

  @Test
  void aWrongSecretIsRefused() {
    RemoteAccess right = remote.access();
    assertFails(
        Kind.REFUSED,
        () ->
            connector.discover(
                source.api() == Source.Api.S3
                    ? RemoteAccess.s3(right.url(), right.login(), "wrong")
                    : RemoteAccess.tempAuth(right.url(), right.login(), "wrong")));
  }

  List<ListedVersion> history(String bucket, String name, int limit) throws SourceFault {
    List<ListedVersion> all = new ArrayList<>();
    for (var next = Optional.of(VersionMarker.START); next.isPresent(); ) {
      VersionPage page = source.versionsOf(bucket, name, next.get(), limit);
      all.addAll(page.versions());
      assertThat(all).doesNotHaveDuplicates();
      next = page.next();
    }
    return all;
  }

  String text(ObjectRef object) throws SourceFault, IOException {
    return text(source.open(object, Optional.empty()));
  }

  static String text(Download download) throws IOException {
    return new String(new BlockingBody(download.body()).readAll(1 << 20), UTF_8);
  }

  void assertReadFails(Kind kind, ObjectRef object) {
    assertFails(kind, () -> text(object));
    assertFails(kind, () -> source.describe(object));
  }

  void assertFails(Kind kind, ThrowingCallable call) {
    Throwable thrown = catchThrowable(call);
    assertThat(thrown)
        .as(sent.getLast())
        .isInstanceOfSatisfying(
            SourceFault.class,
            fault -> assertThat(fault.kind()).as(fault.getMessage()).isEqualTo(kind));
  }
}
