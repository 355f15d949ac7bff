package org.martlet.proxyserver.swift.large;

import java.util.List;
import org.martlet.storageservice.large.WantedPiece;

/// A manifest from a client.
///
/// @param pieces its entries, in order
/// @param names of the pieces as the client wrote them; empty for a piece whose data is in the
///     manifest
record AskedManifest(List<WantedPiece> pieces, List<String> names) {}
