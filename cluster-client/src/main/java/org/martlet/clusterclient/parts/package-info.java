/// Says who needs the parts of a multipart upload: its [Ledger] names the records that refer to
/// them, and [PartHolds] the requests that use them now. Proxies write both, and the service that
/// removes parts reads them.
///
/// Invariant: a manifest with a mark is sent to devices only after the ledger has taken its holder.
/// `docs/internals/part-removal.md` has the rules.
@NullMarked
package org.martlet.clusterclient.parts;

import org.jspecify.annotations.NullMarked;
