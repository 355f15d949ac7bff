package org.martlet.remote;

import java.util.List;
import java.util.Optional;

/// A page of versions and delete markers. Only the last one can be empty, but any can be short.
///
/// @param next where to go on, if more may follow
public record VersionPage(
    List<ListedVersion> versions, List<String> prefixes, Optional<VersionMarker> next) {}
