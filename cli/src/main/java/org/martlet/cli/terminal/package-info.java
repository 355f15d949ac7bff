/// Text for people at a terminal: aligned tables, and formatted numbers and moments.
///
/// Not here: the meaning of the numbers. Text from clients is made harmless before it is shown.
@NullMarked
package org.martlet.cli.terminal;

import org.jspecify.annotations.NullMarked;
