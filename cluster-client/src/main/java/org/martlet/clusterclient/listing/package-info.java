/// Reads pages of listings that show every acknowledged change: asks a majority of the primaries,
/// and reconciles the rows of a page if they differ.
///
/// Not here: settings (`lease`), and the exchange of rows itself (`common.exchange`).
///
/// Source: `docs/adr/0025-majorities.md`.
@NullMarked
package org.martlet.clusterclient.listing;

import org.jspecify.annotations.NullMarked;
