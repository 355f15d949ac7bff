package org.martlet.background.mirror;

import java.time.InstantSource;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.martlet.common.mirror.MirrorTarget;

/// What the mirrors of a node share.
///
/// @param threads never makes a task wait
record SenderParts(
    Replicas replicas,
    Outlet outlet,
    Function<MirrorTarget, RemoteLoad> remotes,
    Executor threads,
    InstantSource clock) {}
