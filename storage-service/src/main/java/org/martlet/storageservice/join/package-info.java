/// Makes one body of several: the segments of a large object, or the ranges of a response. It does
/// not know where they come from.
@NullMarked
package org.martlet.storageservice.join;

import org.jspecify.annotations.NullMarked;
