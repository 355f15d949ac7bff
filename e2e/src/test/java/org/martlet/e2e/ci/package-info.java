/// The scripts that build, and that choose and judge tests: `./martlet`, `./check` and
/// those in `.ci`.
@NullMarked
package org.martlet.e2e.ci;

import org.jspecify.annotations.NullMarked;
