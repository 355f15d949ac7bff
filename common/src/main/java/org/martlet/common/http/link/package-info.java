/// Links: connections between two processes that carry many short requests at a time, as frames.
///
/// Here are the frames and what both ends have in common. `client.ClientLink` and
/// `server.ServerLink` are the ends. `docs/internals/protocol/links.md` has the protocol.
@NullMarked
package org.martlet.common.http.link;

import org.jspecify.annotations.NullMarked;
