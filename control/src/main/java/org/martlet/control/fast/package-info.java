/// Puts the indexes and listings of devices on fast drives, and takes them back.
///
/// A device says itself where its databases lie (`common.device.Database`). This package decides
/// where they should lie, and moves them while the device is closed.
///
/// Invariant: a fast drive has at most one replica of any listing, and never the only one.
@NullMarked
package org.martlet.control.fast;

import org.jspecify.annotations.NullMarked;
