/// The operations on accounts, containers and objects that all APIs share. Nothing here depends on
/// the form of a client's request or answer. Errors are a
/// [org.martlet.storageservice.container.Failure], and the
/// [org.martlet.storageservice.container.Caller] decides about rights.
///
/// - `container`: accounts and containers, and types that all packages share
/// - `object`: plain objects, their versions and registers, exclusive writes
/// - `large`: objects that consist of others
/// - `usage`: the bytes in open multipart uploads
/// - here: [ObjectLayers], which combines these with links, archives and limits; and multipart
///   uploads
///
/// `backend` and `quorum` talk to the storage servers.
///
/// Invariant: a body is either completely in memory and at most
/// [org.martlet.storageservice.object.ObjectConfig#wholeBody] long, or passes through bounded
/// queues; its MD5 and CRC-32C are computed once.
@NullMarked
package org.martlet.storageservice;

import org.jspecify.annotations.NullMarked;
