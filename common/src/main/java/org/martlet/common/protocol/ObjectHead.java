package org.martlet.common.protocol;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Conditions;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpDate;
import org.martlet.common.model.Timestamp;

/// What one device, or several together, report about an object: clocks, size, ETag, version,
/// registers and attributes.
///
/// - Cost: it is a view of a response's headers, and parses a value when it is asked for it.
/// - Errors: none. An invalid value counts as missing, and a missing clock is [Timestamp#ZERO].
/// - Threads: any, as long as nobody changes the headers.
public final class ObjectHead {

  /// The head from a device that does not know the object. It changes nothing in a merge.
  public static final ObjectHead UNKNOWN = new ObjectHead(State.UNKNOWN, new Headers(), List.of());

  private static final int MAX_DIGITS = 18;

  /// Whether the object exists. If clocks are equal, a later constant wins.
  public enum State {
    /// The device may have lost the object, or never had it.
    UNKNOWN,
    LIVE,
    /// A tombstone, a delete marker, or an expired object that the request did not ask to see.
    DELETED
  }

  private final State state;
  private final Headers headers;

  /// The heads of single devices that this one was merged from; empty if it is one itself.
  private final List<ObjectHead> sources;

  private ObjectHead(State state, Headers headers, List<ObjectHead> sources) {
    this.state = state;
    this.headers = headers;
    this.sources = sources;
  }

  /// Reads a device's response to a GET or HEAD.
  public static ObjectHead of(int status, Headers headers) {
    State state = State.UNKNOWN;
    if (headers.contains(BackendHeaders.STORED_TIMESTAMP)
        || headers.contains(BackendHeaders.DATA_TIMESTAMP)) {
      if (status / 100 == 2 || status == 304 || status == 412 || status == 416) {
        state = State.LIVE;
      } else if (status == 404) {
        state = State.DELETED;
      }
    }
    return new ObjectHead(state, headers, List.of());
  }

  /// Reads headers without a status, or the response to a claim: they have an ETag only if there is
  /// a body.
  public static ObjectHead of(Headers headers) {
    return of(headers.contains("ETag") ? 200 : 404, headers);
  }

  /// The state that two replicas have once replication has merged them: commutative, associative
  /// and idempotent. See [HeadMerge] for the rules.
  public ObjectHead merge(ObjectHead other) {
    if (state == State.UNKNOWN || other.state == State.UNKNOWN) {
      return other.state != State.UNKNOWN ? other : state != State.UNKNOWN ? this : UNKNOWN;
    }
    List<ObjectHead> all = new ArrayList<>(replicas());
    all.addAll(other.replicas());
    ObjectHead body = HeadMerge.newestBody(all);
    return new ObjectHead(body.state, HeadMerge.updated(body, all), all);
  }

  /// The headers of the response that brings the body, with the metadata, content type and
  /// registers of this head where those are newer.
  ///
  /// @return the response's own headers if nothing is newer
  public Headers update(ObjectHead response) {
    return HeadMerge.updated(response, replicas());
  }

  private List<ObjectHead> replicas() {
    return sources.isEmpty() ? List.of(this) : sources;
  }

  public State state() {
    return state;
  }

  public boolean isKnown() {
    return state != State.UNKNOWN;
  }

  public boolean isLive() {
    return state == State.LIVE;
  }

  /// Whether it is a delete marker, which is a version of its own.
  public boolean isMarker() {
    return headers.contains(BackendHeaders.DELETE_MARKER);
  }

  /// The clock of the body, the delete marker or the tombstone.
  public Timestamp data() {
    return clock(BackendHeaders.DATA_TIMESTAMP);
  }

  /// The same; empty if the response does not name it.
  public Optional<Timestamp> namedData() {
    return Optional.ofNullable(parseClock(headers.get(BackendHeaders.DATA_TIMESTAMP)));
  }

  /// The clock of the metadata, without its offset.
  public Timestamp metadata() {
    return clock(BackendHeaders.TIMESTAMP);
  }

  /// The clock of the content type.
  public Timestamp typed() {
    return clock(BackendHeaders.CONTENT_TYPE_TIMESTAMP);
  }

  /// The newest of these three clocks on the device that has the body or the tombstone. A tombstone
  /// keeps the clocks of metadata, but does not name them.
  public Timestamp stored() {
    return clock(BackendHeaders.STORED_TIMESTAMP);
  }

  /// The same; empty if the response does not name it.
  public Optional<Timestamp> namedStored() {
    return Optional.ofNullable(parseClock(headers.get(BackendHeaders.STORED_TIMESTAMP)));
  }

  /// When a client last made an earlier version current. Only the response to a HEAD has it.
  public Timestamp madeCurrent() {
    return replicas().stream()
        .map(replica -> replica.clock(BackendHeaders.MADE_CURRENT))
        .reduce(Timestamp.ZERO, Timestamp::max);
  }

  public VersionId version() {
    @Nullable Timestamp moment = parseClock(headers.get(BackendHeaders.OBJECT_VERSION));
    return moment == null ? VersionId.NULL : new VersionId(moment);
  }

  /// The same as a text, [VersionId#toString], without the cost of parsing it.
  public String versionName() {
    @Nullable String name = headers.get(BackendHeaders.OBJECT_VERSION);
    return name == null ? VersionId.NULL.toString() : name;
  }

  /// The id that an imported version had at its source.
  public Optional<String> foreignId() {
    return Optional.ofNullable(headers.get(Attributes.FOREIGN_ID))
        .filter(id -> ForeignClock.is(version().moment()));
  }

  /// The clock of the metadata in whole seconds, as conditions compare it.
  public OptionalLong lastModified() {
    return HttpDate.parse(headers.getOr("Last-Modified", ""));
  }

  /// Without quotes; empty if there is no body.
  public String etag() {
    return Conditions.unquoted(headers.getOr("ETag", ""));
  }

  /// The stored ETag, which orders the forms of one write and tells them apart.
  public String formEtag() {
    @Nullable String stored = headers.get(BackendHeaders.FORM_ETAG);
    return stored == null ? etag() : stored;
  }

  /// The size of the whole body, also in the response with one range of it. Do not ask a response
  /// with several ranges, or one to a claim: they have only a length of their own.
  public OptionalLong size() {
    if (!isLive()) {
      return OptionalLong.empty();
    }
    @Nullable String range = headers.get("Content-Range");
    return number(
        range == null
            ? headers.getOr("Content-Length", "")
            : range.substring(range.lastIndexOf('/') + 1));
  }

  /// The CRC-32C of the whole body in hexadecimal. Only the response to a GET has it.
  public Optional<String> crc32c() {
    return Optional.ofNullable(headers.get(BackendHeaders.CRC32C));
  }

  /// The size by which lifecycle rules select the object, if its row has this one.
  public long sizeForRules(long listed) {
    return Attributes.isIndirect(headers) ? ListingRow.UNKNOWN_SIZE : listed;
  }

  /// When the object expires, in seconds since the epoch; 0 for never.
  public long deleteAt() {
    return number(headers.getOr(Attributes.DELETE_AT, "")).orElse(0);
  }

  /// When an expiry hides the object and keeps its version, in the same form.
  public long hideAt() {
    return number(headers.getOr(Attributes.HIDE_AT, "")).orElse(0);
  }

  /// The expiry that clients see, of either kind.
  public long expiresAt() {
    return deleteAt() > 0 ? deleteAt() : hideAt();
  }

  /// Whether a read finds no object. One that names the version finds a hidden one.
  public boolean hasExpired(Timestamp now, boolean namesVersion) {
    long end = namesVersion ? deleteAt() : expiresAt();
    return end > 0 && end <= now.ticks() / Timestamp.TICKS_PER_SECOND;
  }

  /// The change that takes [#hideAt] from this version, and keeps its other metadata as stored.
  public DeviceCommand.Post withoutHideAt() {
    Headers metadata =
        headers
            .copy()
            .removeIf(name -> !Attributes.kind(name).isReplacedByPost())
            .remove(Attributes.HIDE_AT);
    return new DeviceCommand.Post(Optional.of(version()), metadata);
  }

  /// The value of a register; empty if it was never set, or was cleared.
  public String register(Register kind) {
    return headers.getOr(kind.header(), "");
  }

  /// Whether a register was ever set or cleared.
  public boolean has(Register kind) {
    return headers.contains(kind.clockHeader());
  }

  /// When a register was set or cleared.
  public Timestamp registerClock(Register kind) {
    return clock(kind.clockHeader());
  }

  /// The stored attributes by their names in [Attributes], among the other headers of the response.
  public Headers attributes() {
    return headers;
  }

  /// Whether the other head has the same body, in the same form.
  public boolean hasSameBody(ObjectHead other) {
    return namedData().isPresent()
        && data().equals(other.data())
        && formEtag().equals(other.formEtag());
  }

  /// Whether nothing was written to the object between the two heads, also no register of clients.
  public boolean hasSameClocks(ObjectHead other) {
    for (Register kind : Register.OF_CLIENTS) {
      if (!registerClock(kind).equals(other.registerClock(kind))) {
        return false;
      }
    }
    return data().equals(other.data())
        && metadata().equals(other.metadata())
        && typed().equals(other.typed());
  }

  private Timestamp clock(String name) {
    @Nullable Timestamp clock = parseClock(headers.get(name));
    return clock == null ? Timestamp.ZERO : clock;
  }

  /// The clock in a header of any response; null if it is missing or invalid.
  public static @Nullable Timestamp parseClock(@Nullable String text) {
    try {
      return text == null ? null : Timestamp.parse(text);
    } catch (IllegalArgumentException e) {
      return null;
    }
  }

  private static OptionalLong number(String text) {
    boolean isNumber =
        !text.isEmpty()
            && text.length() <= MAX_DIGITS
            && text.chars().allMatch(c -> c >= '0' && c <= '9');
    return isNumber ? OptionalLong.of(Long.parseLong(text)) : OptionalLong.empty();
  }

  @Override
  public String toString() {
    return state + " " + data() + ", version " + version();
  }

  /// The tags of the body; empty if there is none.
  public Map<String, String> tags() {
    return TagText.parse(register(Register.TAGS));
  }

  /// Whether it is that of a loss record, which is no replica of the body.
  public boolean isLost() {
    return headers.contains(BackendHeaders.LOST);
  }
}
