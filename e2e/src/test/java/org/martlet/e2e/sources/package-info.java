/// Real stores on loopback, from which tests import, and the contract of `Source` against each.
/// The suite `import` installs them.
@NullMarked
package org.martlet.e2e.sources;

import org.jspecify.annotations.NullMarked;
