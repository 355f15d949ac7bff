/// The answers to Swift's `swift-recon`, in the form of Swift's recon middleware: the machine under
/// `/proc`, the devices' file systems, the present rings, and background work.
///
/// Not here: facts that only one service knows (its updates, audits, quarantine), which it answers
/// itself at `/recon`, and Martlet's additional ones at `/recon/martlet`. Every answer has a
/// limited size, has no names of objects, and is open to everybody who can reach the port, as in
/// Swift.
@NullMarked
package org.martlet.control.recon;

import org.jspecify.annotations.NullMarked;
