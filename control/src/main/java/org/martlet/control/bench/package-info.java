/// What a storage server measures for `martlet bench`: its disks, and its link to another one.
///
/// Not here: the command, and its requests through a proxy (`cli`).
@NullMarked
package org.martlet.control.bench;

import org.jspecify.annotations.NullMarked;
