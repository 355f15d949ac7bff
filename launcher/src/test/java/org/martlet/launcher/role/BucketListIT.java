package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.clusterclient.backend.ListingServers;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Response;
import org.martlet.common.model.ClusterSecret;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ListedVersion;
import org.martlet.common.protocol.ListingRow;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.protocol.UpdateBatch;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.containerserver.server.device.ListingRings;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.listing.Listings;
import org.martlet.proxyserver.s3.listing.ObjectsQuery;
import org.martlet.proxyserver.s3.listing.Owner;
import org.martlet.proxyserver.s3.listing.VersionsQuery;
import org.martlet.storageservice.ListedContent;
import org.martlet.storageservice.container.AccountLimits;
import org.martlet.storageservice.container.Accounts;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.InfoCache;
import org.martlet.storageservice.container.SharedMemory;
import org.martlet.storageservice.copy.ForeignIds;

/// The S3 API's lists over a container server, beside a naive reading of Amazon's rules: a key that
/// has the delimiter behind the prefix is shown by its beginning, once; a page has what comes after
/// its marker, by the bytes of UTF-8.
///
/// `-Dseed=` repeats a run, `-Drounds=` makes it longer.
class BucketListIT {
  private static final ObjectPath BUCKET = ObjectPath.container("AUTH_a", "b");
  private static final Owner OWNER = new Owner("AUTH_a", "a");
  private static final String[] PIECES = {
    "a",
    "b",
    "/",
    "//",
    ".",
    "..",
    "é",
    "\uff5e",
    "\ud83d\ude00",
    "\u0001",
    "\n",
    " ",
    "+",
    "%2F",
    "&",
    "<",
    "\"",
    "\uffff"
  };
  private static final String[] DELIMITERS = {"", "/", "/", "//", "a", "b/", "é", "\ud83d\ude00"};
  private static final Comparator<String> BY_BYTES =
      (a, b) ->
          Arrays.compareUnsigned(
              a.getBytes(StandardCharsets.UTF_8), b.getBytes(StandardCharsets.UTF_8));
  private static final Pattern ROW =
      Pattern.compile(
          "<(Contents|CommonPrefixes|Version|DeleteMarker)><(?:Key|Prefix)>([^<]*)<"
              + "(?:/Key><VersionId>([^<]*)<)?");

  private static final int ROUNDS = Integer.getInteger("rounds", 30);

  private final long seed = Long.getLong("seed", 1);
  private final Random random = new Random(seed);

  /// By key, the newest version first.
  private final TreeMap<String, List<Version>> stored = new TreeMap<>(BY_BYTES);

  private long ticks = 100_000;

  @TempDir private Path directory;
  private ListingNode node;
  private Listings listings;

  private record Version(String id, boolean isDeletion) {}

  /// What a list shows: a key, a version of it, or the beginning of keys.
  private record Entry(String kind, String name, String version) {}

  @BeforeEach
  void fill() throws Exception {
    node = new ListingNode(directory, ListingRings.EVERYWHERE);
    node.send("PUT", "/d1/0/AUTH_a/b", new byte[0], "X-Timestamp", "1");
    List<ListingRow> rows = new ArrayList<>();
    for (int i = 0; i < 250; i++) {
      String key = text(1 + random.nextInt(5));
      if (!stored.containsKey(key)) {
        stored.put(key, new ArrayList<>());
        int unversioned = random.nextInt(4);
        for (int version = 0; version < 1 + random.nextInt(3); version++) {
          rows.add(version(key, version == unversioned));
        }
      }
    }
    byte[] batch = UpdateBatch.encodeRows(List.of(new UpdateBatch.RowUpdate(BUCKET, rows)));
    assertThat(node.send("UPDATE", "/d1", batch).body()).isEqualTo("{\"results\":[201]}");
    listings = listings(new Forwarding(node));
  }

  @AfterEach
  void close() {
    node.close();
  }

  private ListingRow version(String key, boolean isUnversioned) {
    ticks += 1 + random.nextInt(1000);
    Timestamp clock = Timestamp.ofTicks(ticks);
    boolean isDeletion = random.nextInt(4) == 0;
    Timestamp moment = isUnversioned ? Timestamp.ZERO : clock;
    stored.get(key).addFirst(new Version(isUnversioned ? "null" : clock.internal(), isDeletion));
    return new ListingRow(
        key,
        clock,
        clock,
        clock,
        isDeletion,
        isDeletion ? 0 : 7,
        isDeletion ? "" : "0cc175b9c0f1b6a831c399e269772661",
        isDeletion ? "" : "text/plain",
        0,
        new ListedVersion(moment, Timestamp.ZERO, isDeletion));
  }

  private String text(int pieces) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < pieces; i++) {
      text.append(PIECES[random.nextInt(PIECES.length)]);
    }
    return text.toString();
  }

  /// Of a key, so that it means something.
  private String beginning() {
    List<String> keys = List.copyOf(stored.keySet());
    String key = keys.get(random.nextInt(keys.size()));
    return key.substring(
        0, key.offsetByCodePoints(0, random.nextInt(key.codePointCount(0, key.length()) + 1)));
  }

  @Test
  void pagesOfObjectsAreThoseOfTheRules() throws Exception {
    for (int round = 0; round < ROUNDS; round++) {
      boolean isSecond = random.nextBoolean();
      String prefix = random.nextInt(3) == 0 ? "" : beginning();
      String delimiter = DELIMITERS[random.nextInt(DELIMITERS.length)];
      String marker = random.nextBoolean() ? "" : beginning() + text(random.nextInt(2));
      int max = 1 + random.nextInt(20);
      String asked =
          query("prefix", prefix, "delimiter", delimiter, "max-keys", max)
              + (random.nextBoolean() ? "&encoding-type=url" : "")
              + (isSecond ? "&list-type=2" : "");
      String where = "seed " + seed + ": " + asked + " after " + PercentCoding.encode(marker);
      String next = query(isSecond ? "start-after" : "marker", marker);
      boolean isMore = true;
      while (isMore) {
        String page = objects(asked + "&" + next);
        List<Entry> rest = objectsAfter(prefix, delimiter, marker);
        List<Entry> wanted = rest.subList(0, Math.min(max, rest.size()));
        isMore = rest.size() > max;
        assertThat(entries(page)).as(where).isEqualTo(inOrder(wanted));
        assertThat(field(page, "IsTruncated")).as(where).isEqualTo(String.valueOf(isMore));
        if (isMore) {
          marker = wanted.getLast().name();
          String last = field(page, "NextMarker");
          assertThat(last).as(where).isEqualTo(isSecond || delimiter.isEmpty() ? "" : marker);
          next =
              isSecond
                  ? query("continuation-token", field(page, "NextContinuationToken"))
                  : query("marker", marker);
        }
      }
    }
  }

  @Test
  void pagesOfVersionsAreThoseOfTheRules() throws Exception {
    for (int round = 0; round < ROUNDS; round++) {
      String prefix = random.nextInt(3) == 0 ? "" : beginning();
      String delimiter = DELIMITERS[random.nextInt(DELIMITERS.length)];
      String marker = random.nextBoolean() ? "" : beginning() + text(random.nextInt(2));
      int max = 1 + random.nextInt(20);
      String asked = query("prefix", prefix, "delimiter", delimiter, "max-keys", max);
      String where = "seed " + seed + ": " + asked + " after " + PercentCoding.encode(marker);
      List<Entry> rest = versionsAfter(prefix, delimiter, marker);
      String next = query("key-marker", marker);
      boolean isMore = true;
      while (isMore) {
        String page =
            text(
                listings.versions(
                    new Anybody(),
                    BUCKET,
                    VersionsQuery.parse(parsed(asked + "&" + next)),
                    OWNER,
                    ForeignIds.NONE));
        List<Entry> wanted = rest.subList(0, Math.min(max, rest.size()));
        isMore = rest.size() > max;
        assertThat(entries(page)).as(where + " " + next).isEqualTo(inOrder(wanted));
        assertThat(field(page, "IsTruncated")).as(where).isEqualTo(String.valueOf(isMore));
        next =
            query(
                "key-marker",
                field(page, "NextKeyMarker"),
                "version-id-marker",
                field(page, "NextVersionIdMarker"));
        rest = rest.subList(wanted.size(), rest.size());
      }
    }
  }

  @Test
  void whatClientsMakeUpIsAnsweredOrRefused() throws Exception {
    String[] names = {
      "prefix", "delimiter", "marker", "start-after", "continuation-token", "key-marker",
      "version-id-marker", "max-keys", "encoding-type", "list-type", "fetch-owner", "x-id"
    };
    String[] values = {
      "",
      "%00",
      "a%00b",
      "%",
      "%ff",
      "%2",
      "1",
      "0",
      "2",
      "-1",
      "1001",
      "url",
      "null",
      "true",
      "+",
      "1.0",
      "9999999999.99999_ffffffffffffffff",
      "%EF%BF%BF",
      "%F4%8F%BF%BF",
      "%ED%A0%80",
      "&&",
      "="
    };
    int answered = 0;
    for (int round = 0; round < 5 * ROUNDS; round++) {
      StringBuilder query = new StringBuilder();
      for (int i = 0; i < 1 + random.nextInt(5); i++) {
        query.append('&').append(names[random.nextInt(names.length)]).append('=');
        for (int j = 0; j < 1 + random.nextInt(2); j++) {
          query.append(
              values[random.nextInt(values.length)].repeat(1 + 700 * (random.nextInt(40) / 39)));
        }
      }
      try {
        QueryString given = parsed(query.toString());
        Response answer =
            random.nextBoolean()
                ? listings.objects(new Anybody(), BUCKET, ObjectsQuery.parse(given), OWNER)
                : listings.versions(
                    new Anybody(), BUCKET, VersionsQuery.parse(given), OWNER, ForeignIds.NONE);
        assertThat(text(answer)).endsWith("Result>");
        answered++;
      } catch (S3Exception refusal) {
        assertThat(refusal.code().status()).as("seed " + seed + ": " + query).isEqualTo(400);
      } catch (RuntimeException e) {
        throw new AssertionError("seed " + seed + ": " + query, e);
      }
    }
    assertThat(answered).isGreaterThan(ROUNDS / 5);
  }

  private List<Entry> objectsAfter(String prefix, String delimiter, String marker) {
    TreeMap<String, Entry> found = new TreeMap<>(BY_BYTES);
    for (Map.Entry<String, List<Version>> key : stored.entrySet()) {
      if (!key.getValue().getFirst().isDeletion()) {
        Entry entry = shown(new Entry("Contents", key.getKey(), ""), prefix, delimiter);
        found.put(entry.name(), entry);
      }
    }
    return found.values().stream()
        .filter(entry -> entry.name().startsWith(prefix))
        .filter(entry -> BY_BYTES.compare(entry.name(), marker) > 0)
        .toList();
  }

  private List<Entry> versionsAfter(String prefix, String delimiter, String marker) {
    return stored.entrySet().stream()
        .flatMap(
            key ->
                key.getValue().stream()
                    .map(
                        version ->
                            new Entry(
                                version.isDeletion() ? "DeleteMarker" : "Version",
                                key.getKey(),
                                version.id())))
        .filter(entry -> entry.name().startsWith(prefix))
        .map(entry -> shown(entry, prefix, delimiter))
        .distinct()
        .filter(entry -> BY_BYTES.compare(entry.name(), marker) > 0)
        .toList();
  }

  private static Entry shown(Entry entry, String prefix, String delimiter) {
    String name = entry.name();
    int at =
        delimiter.isEmpty() || !name.startsWith(prefix)
            ? -1
            : name.indexOf(delimiter, prefix.length());
    return at < 0
        ? entry
        : new Entry("CommonPrefixes", name.substring(0, at + delimiter.length()), "");
  }

  /// A document has the beginnings last.
  private static List<Entry> inOrder(List<Entry> entries) {
    return entries.stream()
        .sorted(Comparator.comparing(entry -> entry.kind().equals("CommonPrefixes")))
        .toList();
  }

  private static List<Entry> entries(String page) {
    boolean isEncoded = !field(page, "EncodingType").isEmpty();
    List<Entry> entries = new ArrayList<>();
    Matcher row = ROW.matcher(page);
    while (row.find()) {
      String version = row.group(3) == null ? "" : row.group(3);
      entries.add(new Entry(row.group(1), plain(row.group(2), isEncoded), version));
    }
    return entries;
  }

  private static String field(String page, String name) {
    Matcher found = Pattern.compile("<" + name + ">([^<]*)<").matcher(page);
    boolean isEncoded = page.contains("<EncodingType>") && !name.endsWith("Token");
    return found.find() ? plain(found.group(1), isEncoded) : "";
  }

  private static String plain(String text, boolean isEncoded) {
    String plain =
        Pattern.compile("&#x([0-9a-f]+);")
            .matcher(text)
            .replaceAll(
                found ->
                    Matcher.quoteReplacement(
                        Character.toString(Integer.parseInt(found.group(1), 16))))
            .replace("&lt;", "<")
            .replace("&gt;", ">")
            .replace("&quot;", "\"")
            .replace("&amp;", "&");
    return isEncoded ? URLDecoder.decode(plain, StandardCharsets.UTF_8) : plain;
  }

  private static String query(Object... namesAndValues) {
    QueryString query = QueryString.empty();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      query.add(namesAndValues[i].toString(), namesAndValues[i + 1].toString());
    }
    return query.toString();
  }

  private static QueryString parsed(String query) {
    return QueryString.parse(query);
  }

  private String objects(String query) throws Exception {
    return text(listings.objects(new Anybody(), BUCKET, ObjectsQuery.parse(parsed(query)), OWNER));
  }

  private static String text(Response answer) {
    return new String(Bodies.readAll(answer.body(), 64 << 20).join(), StandardCharsets.UTF_8);
  }

  private static Listings listings(ListingServers servers) {
    StoragePolicies policies =
        new StoragePolicies(List.of(new StoragePolicy(0, "gold", true, false)));
    InfoCache cache = new AllExist();
    TimestampSource clock = new TimestampSource(() -> Instant.EPOCH);
    Accounts accounts = new Accounts(servers, cache, clock, policies, false);
    Containers containers = new Containers(servers, accounts, cache, policies, AccountLimits.NONE);
    return new Listings(
        accounts,
        containers,
        new ListedContent(null, containers),
        new ClusterSecret(new byte[] {1}),
        10_000,
        new SharedMemory(1 << 30));
  }

  /// One container server in place of all.
  private record Forwarding(ListingNode node) implements ListingServers {
    @Override
    public Response read(Ask ask, boolean newest) {
      String target = "/d1/0" + PercentCoding.encodePath(ask.path().toString()) + "?" + ask.query();
      return node.open(ask.method(), target, new byte[0], ask.headers().copy());
    }

    @Override
    public List<Response> readAll(Ask ask) {
      return List.of(read(ask, true));
    }

    @Override
    public Response change(Ask ask) {
      throw new AssertionError("a list changes nothing");
    }
  }

  /// May do everything.
  private static final class Anybody implements Caller {
    @Override
    public String transactionId() {
      return "tx1";
    }

    @Override
    public Instant at() {
      return Instant.EPOCH;
    }

    @Override
    public void must(Effect effect, ContainerInfo container) {}

    @Override
    public void concerns(int policyIndex) {}
  }
}
