/// What commands share: the options that tell them where a cluster is, and the form of a group.
@NullMarked
package org.martlet.cli.options;

import org.jspecify.annotations.NullMarked;
