/// What packages and images say about the software of others that they contain. The resources have
/// one file for each Maven group whose jars lack a licence or a notice that they need.
@NullMarked
package org.martlet.launcher.notices;

import org.jspecify.annotations.NullMarked;
