/// Accounts and containers: [Accounts], [Containers], and the cache of facts about them
/// ([InfoCache]). [Caller] is the user behind an operation, with the user's rights; [Failure] tells
/// why an operation failed.
@NullMarked
package org.martlet.storageservice.container;

import org.jspecify.annotations.NullMarked;
