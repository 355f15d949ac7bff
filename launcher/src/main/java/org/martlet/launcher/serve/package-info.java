/// `martlet serve`: all servers of a machine in one process, from the files in its home.
///
/// Packages that add pages or work to that process implement `MachineService`; this one does not
/// know them.
@NullMarked
package org.martlet.launcher.serve;

import org.jspecify.annotations.NullMarked;
