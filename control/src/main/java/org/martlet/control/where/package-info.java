/// `martlet where`: shows which devices have an object, a container or an account, in which state,
/// and which of them is right.
///
/// Not here: all facts about one device (`device`). This package sends signed HTTP requests to
/// devices, which change nothing. Only this package judges the answers; no server does.
@NullMarked
package org.martlet.control.where;

import org.jspecify.annotations.NullMarked;
