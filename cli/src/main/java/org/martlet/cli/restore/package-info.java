/// `martlet restore`, which puts a bucket back to a time. The proxies do the work.
@NullMarked
package org.martlet.cli.restore;

import org.jspecify.annotations.NullMarked;
