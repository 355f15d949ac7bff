package org.martlet.replicator.fragment;

import org.martlet.common.ring.RingDevice;

/// A fragment's index, and a device that has it.
record Place(RingDevice device, int index) {}
