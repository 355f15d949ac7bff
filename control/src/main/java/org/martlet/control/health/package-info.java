/// Whether a machine should get clients, and whether it may stop: the checks `/ready?cluster` and
/// `/ready?member`, and `martlet cluster may-stop` (ADR 41). `martlet disk` asks the same of one
/// disk.
///
/// Not here: what an operator should repair (`status`). In doubt, a device counts as away.
@NullMarked
package org.martlet.control.health;

import org.jspecify.annotations.NullMarked;
