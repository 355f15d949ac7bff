/// The space of each storage policy over time, and when it will run out. The figures come from
/// `status`; the console draws them.
@NullMarked
package org.martlet.control.capacity;

import org.jspecify.annotations.NullMarked;
