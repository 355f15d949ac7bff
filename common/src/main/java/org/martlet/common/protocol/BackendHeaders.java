package org.martlet.common.protocol;

/// Names of the header fields between servers. Clients never see them: the proxy strips them in
/// both directions.
public final class BackendHeaders {
  /// The sender's [ProtocolGeneration], and the server that should get the request, see
  /// [BackendSignature].
  public static final String VERSION = "X-Backend-Version";

  /// When the request was signed: seconds since the epoch.
  public static final String DATE = "X-Backend-Date";

  /// The signature, see [BackendSignature].
  public static final String SIGNATURE = "X-Backend-Signature";

  /// The seal of the ring file in the body, see [org.martlet.common.ring.RingSeal].
  public static final String RING_SEAL = "X-Backend-Ring-Seal";

  /// On the 204 of a machine whose copy of the cluster's record is not newer: its revision.
  public static final String LAYOUT_REVISION = "X-Backend-Layout-Revision";

  /// The id of the client's request that caused this one, for the logs of all servers. If several
  /// requests caused it, this has some of their ids, see [BackgroundIds].
  public static final String TRANSACTION = "X-Trans-Id";

  public static final String POLICY_INDEX = "X-Backend-Storage-Policy-Index";
  public static final String POLICY_DEFAULT = "X-Backend-Storage-Policy-Default";

  /// The clock of a change, or the present time of a read.
  public static final String TIMESTAMP = "X-Timestamp";

  /// In answers: the newest clock of the stored state, tombstones included.
  public static final String STORED_TIMESTAMP = "X-Backend-Timestamp";

  public static final String DATA_TIMESTAMP = "X-Backend-Data-Timestamp";

  /// In answers: the clock of the content type. A POST without a content type does not change it.
  public static final String CONTENT_TYPE_TIMESTAMP = "X-Backend-Content-Type-Timestamp";

  public static final String DURABLE_TIMESTAMP = "X-Backend-Durable-Timestamp";

  /// In answers: the content type of the object that a POST changed.
  public static final String CONTENT_TYPE = "X-Backend-Content-Type";

  /// In answers about a container or an account: the time of its last PUT or POST.
  public static final String PUT_TIMESTAMP = "X-Backend-PUT-Timestamp";

  /// When a container or an account was last deleted, `0` for never.
  public static final String DELETE_TIMESTAMP = "X-Backend-DELETE-Timestamp";

  /// In answers about a container: when it was last created or deleted.
  public static final String STATUS_CHANGED_AT = "X-Backend-Status-Changed-At";

  /// `true` on a POST to a container: changes its metadata, but not its [#PUT_TIMESTAMP].
  public static final String NO_TIMESTAMP_UPDATE = "X-Backend-No-Timestamp-Update";

  /// On a row for a listing: `true` creates the container if it is missing.
  public static final String AUTO_CREATE = "X-Backend-Auto-Create";

  /// What a container lists: `object`, or `shard` for the ranges of a divided container.
  public static final String RECORD_TYPE = "X-Backend-Record-Type";

  /// In answers with a listing: the storage policy of its rows.
  public static final String RECORD_POLICY_INDEX = "X-Backend-Record-Storage-Policy-Index";

  /// `true`: the reader of an object can verify its body itself.
  public static final String VERIFIES = "X-Backend-Verifies";

  /// In the response to such a GET, if the device leaves that to it: see [BlockSums].
  public static final String BLOCK_SUMS = "X-Backend-Block-Checksums";

  /// The same checksums with a fragment that its device verifies itself.
  public static final String VERIFIED_SUMS = "X-Backend-Verified-Checksums";

  /// [S3Rows#TYPE]: a container is listed in that form.
  public static final String ROW_FORM = "X-Backend-Row-Form";

  /// `true`: a page of a listing has a [SealedHash]. Proxies pass other pages on as they come.
  public static final String SEALED_HASHES = "X-Backend-Sealed-Hashes";

  /// `true`: the proxy adds `sealed_with`, the id of a key, to each row whose hash it opens.
  public static final String NAME_KEYS = "X-Backend-Name-Keys";

  /// In answers about a container: `unsharded`. Swift's programs read it.
  public static final String SHARDING_STATE = "X-Backend-Sharding-State";

  /// `true`: the change is a copy between replicas. The request has its clocks, and no listing is
  /// updated.
  public static final String REPLICATION = "X-Backend-Replication";

  /// `repair` or `service`: the request is background work, and waits for its turns on the disk.
  public static final String PRIORITY = "X-Backend-Priority";

  /// With 503 to a request of repair: the disk is sound but busy, and nothing was done.
  public static final String DEFERRED = "X-Backend-Deferred";

  /// On a PUT: `trailers` if [#ETAG] and [#CRC32C] follow the body. If they are missing, nothing is
  /// stored.
  public static final String COMMIT = "X-Backend-Commit";

  /// The body's MD5 in hexadecimal, computed by the sender. A header if the sender had the whole
  /// body before, otherwise a trailer.
  public static final String ETAG = "X-Backend-Etag";

  /// The body's CRC-32C, eight hexadecimal digits.
  public static final String CRC32C = "X-Backend-Crc32c";

  /// The expected length of a body that is sent in chunks. Devices use it to choose the place for
  /// the body.
  public static final String LENGTH_HINT = "X-Backend-Obj-Content-Length";

  /// The stored ETag of a rewritten body, if `ETag` shows that of its content.
  public static final String FORM_ETAG = "X-Backend-Form-Etag";

  /// The fragments of a body that a device has, the one that its ring gives it, and their object.
  public static final String FRAGMENT_INDEXES = "X-Backend-Fragment-Indexes";

  public static final String FRAGMENT_HOME = "X-Backend-Fragment-Home";
  public static final String FRAGMENT_OWNER = "X-Backend-Fragment-Owner";

  /// Replaces `Range` if the object is encrypted.
  public static final String ENCRYPTED_RANGE = "X-Backend-Encrypted-Range";

  /// Names attributes, separated by commas. Devices ignore the range if the object has one of them.
  public static final String IGNORE_RANGE = "X-Backend-Ignore-Range-If-Metadata-Present";

  /// Names an attribute. If the object has it, conditions on ETags are compared with its value.
  public static final String ETAG_IS_AT = "X-Backend-Etag-Is-At";

  /// The beginning of `Etag`, `Size` and `Content-Type`: what the listing shows instead of the
  /// object's own.
  public static final String LISTING_OVERRIDE_PREFIX = "X-Backend-Container-Update-Override-";

  /// Which container replica an object replica reports to: the object replica's own index. Without
  /// it, the object server uses its device's index among the primaries.
  public static final String REPLICA_INDEX = "X-Backend-Replica-Index";

  /// In the response to a change: the record's row in the listing, see [RowReport].
  public static final String ROW = "X-Backend-Row";

  /// The content type of that row.
  public static final String ROW_TYPE = "X-Backend-Row-Type";

  /// Once for each container device that has that row.
  public static final String ROW_TAKEN_BY = "X-Backend-Row-Taken-By";

  /// `yes`: an object PUT or DELETE that does not change a listing.
  public static final String NO_LISTING_UPDATE = "X-Backend-No-Listing-Update";

  /// Repeats the text of a 401 or 5xx for the sender's log: a response to HEAD has no body.
  public static final String REASON = "X-Backend-Reason";

  /// `true` in a response: something was refused for lack of space, see [Reserves].
  public static final String FULL = "X-Backend-Full";

  /// In the HEAD of a container: the response has [#FULL] if the device takes no new rows.
  public static final String TELL_FULL = "X-Backend-Tell-Full";

  /// `true` in a PUT: a deletion needs this copy of an object, so it may use the reserve.
  public static final String FOR_DELETION = "X-Backend-For-Deletion";

  /// `true`: names that begin with NUL are allowed.
  public static final String ALLOW_RESERVED_NAMES = "X-Backend-Allow-Reserved-Names";

  /// `true`: shows an expired object as if it had not expired.
  public static final String OPEN_EXPIRED = "X-Backend-Open-Expired";

  /// `true`: shows metadata although the listing tells of a later POST that the device has lost.
  public static final String OPEN_OUTDATED = "X-Backend-Open-Outdated";

  /// `true`: shows a deleted account or container, with its remaining content.
  public static final String SHOW_DELETED = "X-Backend-Show-Deleted";

  /// `true` if a listing is so large that its rows should be compared by blocks.
  public static final String ROW_BLOCKS = "X-Backend-Row-Blocks";

  /// In answers about a partition: `true` if the device is a primary of it by its own ring.
  public static final String PRIMARY = "X-Backend-Primary";

  /// In the answer to a replicator at the end of a pass: `true` if the device had everything once
  /// that others have, and has lost nothing since.
  public static final String KNOWS_ALL = "X-Backend-Knows-All";

  /// In answers with leaf digests: how many bits of the hash selected a leaf.
  public static final String LEAF_BITS = "X-Backend-Leaf-Bits";

  /// In answers that were cut off: the hash at which the next request must begin, 32 hexadecimal
  /// digits.
  public static final String NEXT_HASH = "X-Backend-Next-Hash";

  /// Where a list of tombstones goes on.
  public static final String NEXT_TOMBSTONE = "X-Backend-Next-Tombstone";

  /// Names the present state of a device, for a later list of tombstones.
  public static final String MARK = "X-Backend-Mark";

  /// In answers with digests of partitions that were too long: the partition at which the next
  /// request must begin.
  public static final String NEXT_PARTITION = "X-Backend-Next-Partition";

  /// In answers with a part of the rows: the query for the next part.
  public static final String NEXT_ROW = "X-Backend-Next-Row";

  /// On a PUT or DELETE of an object: `true` keeps the present versions and writes a new one;
  /// `suspended` on a DELETE replaces the version `null` by a delete marker. On a GET or HEAD:
  /// `true` says that the object may have versions, which [#STATE] must cover.
  public static final String VERSIONED = "X-Backend-Versioned";

  /// The version of an object in a request or an answer: its data timestamp in the internal form,
  /// or `null` for the one that is written without versioning.
  public static final String OBJECT_VERSION = "X-Backend-Object-Version";

  /// `true` on a listing of versions: imported ones show the ids that they had at their source.
  public static final String FOREIGN_IDS = "X-Backend-Foreign-Ids";

  /// Within a proxy, marks an object that was read at the source of an import.
  public static final String FROM_SOURCE = "X-Backend-From-Source";

  /// `true` on a DELETE of [#OBJECT_VERSION]: 409 if that is the current version.
  public static final String IF_OLDER = "X-Backend-If-Older";

  /// A [RemovalIntent].
  public static final String INTENT = "X-Backend-Removal-Intent";

  /// A second [RemovalIntent] of a delete marker: that of the version `null`, which it replaces.
  public static final String REPLACED_INTENT = "X-Backend-Replaced-Intent";

  /// A change is meant for the current version. It is told of any [RemovalIntent] to hide that
  /// version whose clock is later than this one.
  public static final String INTENTS_AFTER = "X-Backend-Intents-After";

  /// A [JudgedState].
  public static final String JUDGED = "X-Backend-If-Judged";

  /// The [ServerTime] of a response to a request with [#INTENT].
  public static final String SERVER_TIME = "X-Backend-Server-Time";

  /// With [#JUDGED]: for each server, the [ServerTime] from which it refuses the removal.
  public static final String DEADLINES = "X-Backend-Deadlines";

  /// On the PUT of a manifest of parts: the time after which devices refuse it.
  public static final String COMMIT_BY = "X-Backend-Commit-By";

  /// The latest clock of the rows that a listing has reclaimed.
  public static final String FORGOTTEN = "X-Backend-Forgotten-Timestamp";

  /// `true` on a PUT without a body: [#OBJECT_VERSION] becomes the current version.
  public static final String MAKE_CURRENT = "X-Backend-Make-Current";

  /// In the response to a HEAD: the clock of the last [#MAKE_CURRENT] for the name, if any.
  public static final String MADE_CURRENT = "X-Backend-Made-Current";

  /// `true` together with a 404: the version is a delete marker.
  public static final String DELETE_MARKER = "X-Backend-Delete-Marker";

  /// The beginning of the names of registers: `Tags`, `Acl`, `Retention`, `Legal-Hold`. A POST with
  /// any of them changes only these; an empty value clears one.
  public static final String REGISTER_PREFIX = "X-Backend-Register-";

  /// When the tags in the answer to a GET or HEAD were set or cleared.
  public static final String TAGS_TIMESTAMP = "X-Backend-Tags-Timestamp";

  /// The same for the ACL.
  public static final String ACL_TIMESTAMP = "X-Backend-Acl-Timestamp";

  /// On a change: refuses it unless the object has this data timestamp.
  public static final String IF_DATA_TIMESTAMP = "X-Backend-If-Data-Timestamp";

  /// When the retention in the answer to a GET or HEAD was set.
  public static final String RETENTION_TIMESTAMP = "X-Backend-Retention-Timestamp";

  /// The same for the legal hold.
  public static final String LEGAL_HOLD_TIMESTAMP = "X-Backend-Legal-Hold-Timestamp";

  /// On an exclusive POST of a version that can be locked: `true` decides to remove it. On its
  /// DELETE: most primaries have decided so. In the answer to a claim: the clock of the last
  /// decision about the version, and its [VersionStanding.State]. See ADR 16.
  public static final String REMOVAL = "X-Backend-Removal";

  /// `true`: ignores a `GOVERNANCE` retention.
  public static final String BYPASS = "X-Backend-Bypass-Governance";

  /// An event, as any text. It waits on the device in a record of its own, written together with
  /// the change.
  public static final String EVENT = "X-Backend-Event";

  /// On a change: the queues of mirrors that get an entry for it, separated by commas.
  public static final String MIRRORS = "X-Backend-Mirrors";

  /// On a POST: `true` is the first step of an exclusive write, see ADR 12; `look` gets the same
  /// answer without a promise.
  public static final String CLAIM = "X-Backend-Claim";

  /// With a `look`: the [Fence] to store first. In the 202 to a [#CLAIM]: the one that is stored.
  public static final String FENCE = "X-Backend-Fence";

  /// Beside [#FENCE]: see [Fence#missedAt]. If it is absent, that is the clock of the fence.
  public static final String FENCE_MISSED = "X-Backend-Fence-Missed";

  /// `true` in the response to a read: the device's [Fence] excludes the state that it shows.
  public static final String FENCED = "X-Backend-Fenced";

  /// In the response to a read: the device has a loss record. Its value is the size and the ETag
  /// of the lost body, or `unknown`.
  public static final String LOST = "X-Backend-Lost";

  /// In any answer of a device that has no full vote about the name: see [Standing].
  public static final String STANDING = "X-Backend-Standing";

  /// In the response to a GET or HEAD of an object: the digest of its [ShownState].
  public static final String STATE = "X-Backend-State";

  /// On a PUT of an object: makes it a [DeviceCommand.Rewrite] of the record with this [#STATE].
  public static final String REWRITE = "X-Backend-Rewrite";

  /// Stored with metadata that was rewritten: the generation of its form. No request can set it.
  public static final String METADATA_GENERATION = "X-Backend-Metadata-Generation";

  /// On a HEAD of an object: `true` asks only for [#STATE] and the clocks.
  public static final String STATE_ONLY = "X-Backend-State-Only";

  /// On a PUT or DELETE, the second step: the data timestamp in the answer to the claim, `0` for
  /// none.
  public static final String CLAIMED = "X-Backend-Claimed";

  /// `true` on a change: 409 unless its clock is later than all that the device has of the name.
  public static final String TENTATIVE = "X-Backend-Tentative";

  /// `true` on a plain change: 409 if the device has promised a later clock to a [#CLAIM].
  public static final String HEEDS_PROMISES = "X-Backend-Heeds-Promises";

  /// In that 409: the clock of the promise. In the 202 to a [#CLAIM]: that of the promise before.
  public static final String PROMISED = "X-Backend-Promised";

  /// `true` in the 409 to a plain change: the device has had this change from a replica.
  ///
  /// On the response to `GET hold` of fragments: whether a hold keeps the body.
  public static final String HELD = "X-Backend-Held";

  /// Instead of [#HELD]: it has not had the change for at least this many milliseconds.
  public static final String NOT_HELD_FOR = "X-Backend-Not-Held-For";

  /// `true` on a HEAD: the answer needs only [#STORED_TIMESTAMP], with the clock that a
  /// [#TENTATIVE] change must exceed.
  public static final String LATEST_CLOCK = "X-Backend-Latest-Clock";

  /// Names a proxy process. A HEAD with it takes a lease; a change with it gets [#LEASE_WAIT].
  public static final String LEASE_HOLDER = "X-Backend-Lease-Holder";

  /// On the response to a change: the milliseconds for which other proxies' leases still run.
  public static final String LEASE_WAIT = "X-Backend-Lease-Wait";

  /// `true` on a container's PUT or DELETE: the sender tells the account if that is urgent, so the
  /// server's own report waits for its next pass.
  public static final String TELLS_ACCOUNT = "X-Backend-Tells-Account";

  /// `true` on the response to a container's PUT: this replica did not have it.
  public static final String CREATED = "X-Backend-Created";

  /// On the response to a PUT or POST: the latest clock of the entries that it could not replace.
  public static final String SUPERSEDED = "X-Backend-Superseded-By";

  /// On a HEAD: the [Leases#key]s of metadata entries, separated by commas.
  public static final String CLOCKS_OF = "X-Backend-Clocks-Of";

  /// The clocks for [#CLOCKS_OF], in its order. Removed entries have one, too; unknown ones zero.
  public static final String CLOCKS = "X-Backend-Clocks";

  /// On the response to a HEAD or GET: the weight (`RowsClock`) of the replica's rows.
  public static final String ROWS_WEIGHT = "X-Backend-Rows-Weight";

  /// On the same responses: the digest of the whole listing, its own state included.
  public static final String LISTING_DIGEST = "X-Backend-Listing-Digest";

  /// `true` on the GET of a listing: the response has the [#SPAN] of its page.
  public static final String TELL_SPAN = "X-Backend-Tell-Span";

  /// The rows on which a page depends. On a HEAD: asks for their [#SPAN_DIGEST].
  public static final String SPAN = "X-Backend-Span";

  /// The digest of the rows of a [#SPAN], deleted ones included.
  public static final String SPAN_DIGEST = "X-Backend-Span-Digest";

  private BackendHeaders() {}
}
