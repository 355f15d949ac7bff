// @ts-check
// What each kind of job and each service does. Their names are those of `martlet jobs`.

/** @type {Record<string, string>} */
const PURPOSES = {
  apply: 'Moves data to where a change of machines or disks puts it.',
  encrypt: 'Encrypts objects that were stored without encryption.',
  fsck: 'Checks listings, objects, parts and fragments against each other.',
  import: 'Copies or verifies the buckets of another store.',
  mirror: 'Sends a bucket’s versions to its destination, or compares the two.',
  move: 'Moves a bucket’s objects to its storage policy.',
  report: 'Writes an inventory report of a bucket.',
  restore: 'Puts a bucket back to an earlier time.',

  'account-reaper': 'Deletes the buckets and objects of deleted accounts.',
  'dead-disks': 'Takes a disk that stays dead out of the cluster, so that the others restore its replicas.',
  events: 'Sends event notifications to this receiver.',
  expirer: 'Deletes objects whose expiry time has passed.',
  inventory: 'Writes the inventory reports that buckets ask for.',
  lifecycle: 'Removes the objects, versions and uploads that lifecycle rules name.',
  'mirror gaps': 'Has a replicated bucket scanned again if its queue has lost changes.',
  'mirror queues': 'Sends the changes of replicated buckets to their destinations.',
  'part-remover': 'Frees the parts of multipart uploads that no object uses.',
  reconciler: 'Moves objects that were written to the wrong storage policy.',
  reconstruction: 'Rebuilds and moves the fragments of erasure-coded objects.',
  replication: 'Repairs replicas and listings, and moves data between disks. Most other services pause with it.',
  scrubbing: 'Reads all data on every disk to find damage.',
  'segment-remover': 'Frees the segments of large objects that no manifest uses.',
  sweeper: 'Frees the fragments of erasure-coded objects that were deleted or replaced.',
  transitions: 'Moves objects to the storage class that lifecycle rules name.',
  'unclaimed events': 'Drops the event notifications of receivers that no longer exist.',
};

/**
 * Empty for a name that only a later release knows.
 * @param {string} name such as `sweeper`, `mirror gaps`, `events RECEIVER` or `move/ACCOUNT/BUCKET`
 */
export const purposeOf = name => PURPOSES[name] ?? PURPOSES[name.split(/[/ ]/)[0]] ?? '';
