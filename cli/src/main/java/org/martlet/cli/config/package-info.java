/// `martlet config`: the settings that all machines of a cluster share.
@NullMarked
package org.martlet.cli.config;

import org.jspecify.annotations.NullMarked;
