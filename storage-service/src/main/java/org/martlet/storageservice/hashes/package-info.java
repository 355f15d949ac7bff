/// The hashes of encrypted objects in listings and events: seals them for a row, and opens them in
/// the pages that container servers send.
///
/// What is sealed within the object's own record is in `service.seal`.
@NullMarked
package org.martlet.storageservice.hashes;

import org.jspecify.annotations.NullMarked;
