/// A machine that runs `martlet serve`, and its home: the directory with everything that Martlet
/// manages there.
///
/// Only this package knows the places in a home. It starts no server and asks none.
@NullMarked
package org.martlet.control.machine;

import org.jspecify.annotations.NullMarked;
