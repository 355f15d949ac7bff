package org.martlet.storageservice.object;

import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.Conditions;
import org.martlet.common.http.RangeRequest;
import org.martlet.common.protocol.Selection;
import org.martlet.common.protocol.VersionId;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.seal.CustomerKey;

/// Describes how to read an object.
///
/// @param withBody whether to open the body, and not only read the attributes
/// @param selection version, range and conditions
/// @param unresolved the kinds of objects to show as they are stored, not as what they stand for
/// @param part the piece of a static large object to read, from 1; 0 for all of it; negative for an
///     invalid number
/// @param purpose what the caller gets to see, e.g. the content, or only the tags
public record Reading(
    boolean withBody,
    Selection selection,
    Consistency consistency,
    Set<Reference> unresolved,
    int part,
    Action purpose,
    ReadingKeys keys) {
  /// How many replicas decide what the reader gets.
  public enum Consistency {
    /// A majority of the primaries: it has every write that a majority has acknowledged.
    MAJORITY,
    /// Also the handoffs, if the storage policy lets them acknowledge writes (`X-Newest`).
    NEWEST,
    /// The same, but never a state that full devices keep from a majority.
    LASTING
  }

  /// An object that stands for others.
  public enum Reference {
    /// The manifest of a large object.
    MANIFEST,
    SYMLINK
  }

  /// Reads the whole content.
  public static Reading content() {
    return new Reading(
        true, Selection.ALL, Consistency.MAJORITY, Set.of(), 0, Action.GET_OBJECT, ReadingKeys.ALL);
  }

  /// Reads only the attributes.
  public static Reading head() {
    return content().withBody(false);
  }

  /// Empty for the current version.
  public Optional<VersionId> version() {
    return selection.version();
  }

  public Optional<RangeRequest> range() {
    return selection.range();
  }

  public Conditions conditions() {
    return selection.conditions();
  }

  /// Whether the reader wants the content that such an object stands for.
  public boolean resolves(Reference kind) {
    return !unresolved.contains(kind);
  }

  public Reading with(Selection other) {
    return new Reading(withBody, other, consistency, unresolved, part, purpose, keys);
  }

  public Reading with(Consistency other) {
    return new Reading(withBody, selection, other, unresolved, part, purpose, keys);
  }

  public Reading newest() {
    return with(Consistency.NEWEST);
  }

  public Reading withVersion(Optional<VersionId> other) {
    return with(selection.withVersion(other));
  }

  public Reading withVersion(VersionId other) {
    return withVersion(Optional.of(other));
  }

  public Reading withRange(ByteRange bytes) {
    return with(selection.withRange(Optional.of(RangeRequest.of(bytes))));
  }

  /// Shows such an object as it is stored.
  public Reading asStored(Reference kind) {
    return resolving(kind, false);
  }

  public Reading resolving(Reference kind, boolean resolves) {
    if (resolves == resolves(kind)) {
      return this;
    }
    Set<Reference> others = EnumSet.noneOf(Reference.class);
    others.addAll(unresolved);
    if (resolves) {
      others.remove(kind);
    } else {
      others.add(kind);
    }
    return new Reading(withBody, selection, consistency, Set.copyOf(others), part, purpose, keys);
  }

  /// See [Selection#ignoringRangeOf].
  public Reading ignoringRangeOf(String attribute) {
    return with(selection.ignoringRangeOf(attribute));
  }

  /// See [Selection#comparingEtagIn].
  public Reading comparingEtagIn(String attribute) {
    return with(selection.comparingEtagIn(attribute));
  }

  public Reading withPurpose(Action other) {
    return new Reading(withBody, selection, consistency, unresolved, part, other, keys);
  }

  public Optional<CustomerKey> customerKey() {
    return keys.customerKey();
  }

  public Reading with(ReadingKeys other) {
    return new Reading(withBody, selection, consistency, unresolved, part, purpose, other);
  }

  public Reading withCustomerKey(Optional<CustomerKey> key) {
    return with(new ReadingKeys(ReadingKeys.Use.ALL, key));
  }

  /// See [ReadingKeys.Use#SERVER].
  public Reading withoutCustomerKey() {
    return with(ReadingKeys.SERVER);
  }

  /// See [ReadingKeys.Use#NONE].
  public Reading withoutKeys() {
    return with(ReadingKeys.NONE);
  }

  public boolean usesKeys() {
    return keys.use() != ReadingKeys.Use.NONE;
  }

  public Reading withPart(int other) {
    return new Reading(withBody, selection, consistency, unresolved, other, purpose, keys);
  }

  public Reading withBody(boolean other) {
    return new Reading(other, selection, consistency, unresolved, part, purpose, keys);
  }
}
