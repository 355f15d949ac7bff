/// `martlet object-info` and `martlet device-info`: commands about one device.
///
/// If a server has the device open, the command sends a signed request to that server. Otherwise it
/// reads the device itself, under the device's lock, and changes nothing. In both cases,
/// object-server collects the same facts, and this package gets and prints them.
@NullMarked
package org.martlet.cli.device;

import org.jspecify.annotations.NullMarked;
