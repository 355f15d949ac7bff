/// The machines and the cluster of the README: homes, disks, and `martlet serve` in processes.
package org.martlet.e2e.machine;
