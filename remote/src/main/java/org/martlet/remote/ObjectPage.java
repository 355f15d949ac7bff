package org.martlet.remote;

import java.util.List;
import java.util.Optional;

/// A page of current objects. Only the last one can be empty, but any can be short.
///
/// @param next the page's last name or common prefix, if more may follow
public record ObjectPage(
    List<ListedVersion> objects, List<String> prefixes, Optional<String> next) {}
