/// Finds the inventories of containers that are due, and has their reports written.
///
/// Not here: the reports themselves, which are a kind of job (`jobs`).
@NullMarked
package org.martlet.background.inventory;

import org.jspecify.annotations.NullMarked;
