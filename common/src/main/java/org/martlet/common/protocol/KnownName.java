package org.martlet.common.protocol;

/// A name that has a row in a container, live or deleted; or the common prefix of such names. It
/// tells a proxy what to leave out of the listing of an import's source.
///
/// - Source: `docs/adr/0063-reading-through.md`.
///
/// @param settled whether a client has removed or chosen an imported version. All are copied before
///     that
/// @param ownNull whether a client has written or deleted the version `null`
/// @param ownCurrent whether a client's write or deletion stands in front of all imported versions
public record KnownName(String name, boolean settled, boolean ownNull, boolean ownCurrent) {
  /// The query parameter that asks for these. The marker is inclusive then, and the flags are set
  /// only with `versions`.
  public static final String PARAMETER = "known";

  /// The content type of their JSON array.
  public static final String TYPE = "application/x-martlet-known-names";

  /// As a query parameter, it adds this field to each version in JSON: Martlet's id, also of an
  /// imported one.
  public static final String OWN_ID = "own_id";

  /// Without flags.
  public static KnownName of(String name) {
    return new KnownName(name, false, false, false);
  }
}
