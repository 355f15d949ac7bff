/// Static large objects in Swift's API: the parameter `multipart-manifest`, manifests as JSON, and
/// the errors in them.
///
/// Not here: their storage, which is in [org.martlet.storageservice.large.LargeObjects] and
/// serves other APIs, too. Invariant: the memory for manifests that are being stored is bounded.
@NullMarked
package org.martlet.proxyserver.swift.large;

import org.jspecify.annotations.NullMarked;
