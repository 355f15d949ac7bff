package org.martlet.common.ownrows;

import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.ListingRow;

/// The row of a change that is on stable storage in a device's log, and marked as due there.
///
/// @param sequence of the change in that log
public record LoggedRow(ObjectPath container, ListingRow row, long sequence) {}
