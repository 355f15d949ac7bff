/// Sends the changes that wait on this node's devices to the destinations of mirrors, and reports
/// where these queues have gaps. See `docs/adr/0065-queues-of-mirrors.md`.
///
/// Not here: how one version travels (`storage-service`), and the walk that closes gaps (`jobs`).
@NullMarked
package org.martlet.background.mirror;

import org.jspecify.annotations.NullMarked;
