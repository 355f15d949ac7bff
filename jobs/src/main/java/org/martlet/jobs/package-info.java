/// Work that has an end. A job is a stored object with a worker, a heartbeat and a position; the
/// `Runner` gives processes their turns at it, and a `Run` is one turn.
///
/// Here are also the kinds that go over a `Catalog` with a `Task`: they encrypt what is stored, or
/// move it to another storage policy. Any step of these may run twice, or in two proxies at once;
/// see `docs/adr/0035-rewrites.md`. The reports of inventories are in `inventory`, and imports in
/// `imports`.
@NullMarked
package org.martlet.jobs;

import org.jspecify.annotations.NullMarked;
