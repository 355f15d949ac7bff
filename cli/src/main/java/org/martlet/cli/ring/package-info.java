/// The commands of `martlet ring`, for rings that an operator makes.
@NullMarked
package org.martlet.cli.ring;

import org.jspecify.annotations.NullMarked;
