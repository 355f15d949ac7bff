/// The machines of the README: a home, disks, and `martlet serve` in a process of its own.
package org.martlet.e2e.machine;
