/// `martlet remote`. A proxy calls the other store, never the command.
@NullMarked
package org.martlet.cli.remote;

import org.jspecify.annotations.NullMarked;
