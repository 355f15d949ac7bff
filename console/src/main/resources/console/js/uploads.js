// The queue of uploads. It continues across pages and sign-ins, until the user closes the window.
import { ask, ifForbidden, list, onSession, pathOf } from './api.js';
import { md5 } from './digest.js';
import { discard } from './s3/multipart-upload.js';
import { send, storing } from './sending.js';
import { before } from './listing.js';
import { byBytes } from './words.js';

// A browser opens six connections to a host, and the page needs some of them.
const AT_ONCE = 4;
const PAUSES = [1, 2, 4, 8, 16, 30, 60];
const PAGE = 10_000;
const MOST_SHOWN = 6;
const ours = new Set(), arrivals = new Set();

// In the order in which they are sent. Each is waiting, running or failed.
const jobs = new Set();
let running = 0, paused = false, told = 0, speed = [];
// Failures since the last success, the pause after too many of them, and its reason.
let failures = 0, rests = 0, resting = 0, trouble = '';
// `same` counts files that were found stored, and `skipped` those that the user has left out.
let closed = { files: 0, bytes: 0, same: 0, skipped: 0 };
let adding = Promise.resolve();
// Drops whose files are still compared, and how often the user has stopped everything.
let comparing = 0, stops = 0;

const tell = () => {
  if (!told) told = setTimeout(() => { told = 0; ours.forEach(watcher => watcher()); }, 150);
};
const open = () => [...jobs].filter(job => job.state !== 'failed');

function next() {
  if (!paused && !resting) {
    for (const job of jobs) {
      if (running >= AT_ONCE) break;
      if (job.state === 'waiting') job.attempt = start(job);
    }
  }
  tell();
}

async function start(job) {
  job.state = 'running';
  job.stop = new AbortController();
  job.reason = '';
  running++;
  try {
    await send(job, sent => { job.sent = Math.min(sent, job.file.size); tell(); }, job.stop.signal).catch(ifForbidden(storing(job)));
    failures = rests = 0;
    trouble = '';
    closed.files++;
    closed.bytes += job.file.size;
    jobs.delete(job);
    arrivals.forEach(watcher => watcher(job));
  } catch (fault) {
    failed(job, fault);
  }
  running--;
  next();
}

function failed(job, fault) {
  // The server keeps the parts that have arrived.
  if (!job.upload) job.sent = 0;
  // An answer can be lost although the server has stored the file.
  job.begun = true;
  if (job.dropped) return;
  if (fault.name === 'AbortError') { job.state = 'waiting'; return; }
  job.reason = fault.message;
  if (fault.status === 401) { job.state = 'waiting'; paused = true; return; }
  if (![0, 429, 498, 500, 502, 503, 504, 507].includes(fault.status)) { job.state = 'failed'; return; }
  // The others go first. If these fail, too, all of them wait: the server may be starting.
  job.state = 'waiting';
  jobs.delete(job);
  jobs.add(job);
  failures++;
  if (!resting && failures >= Math.min(AT_ONCE, open().length)) {
    const seconds = fault.wait || PAUSES[Math.min(rests++, PAUSES.length - 1)];
    resting = setTimeout(awake, seconds * 1000);
    trouble = fault.message;
  }
}

function awake() {
  clearTimeout(resting);
  resting = failures = 0;
  next();
}

// Finds the existing files among the names to upload. Jumps from name to name, because the container may have millions
// of others between them. A policy may allow listings only with the prefix.
async function existing(account, container, prefix, names) {
  const sorted = [...names].sort(byBytes), found = new Map();
  for (let at = 0, last = ''; at < sorted.length;) {
    const just = before(sorted[at]), limit = Math.min(PAGE, sorted.length - at + 100);
    const { rows } = await list(pathOf(account, container), { prefix, marker: byBytes(just, last) > 0 ? just : last, limit });
    for (const row of rows) if (names.has(row.name)) found.set(row.name, row);
    if (rows.length < limit) break;
    last = rows.at(-1).name;
    while (at < sorted.length && byBytes(sorted[at], last) <= 0) at++;
  }
  return found;
}

// Finds a name that neither an existing file nor another upload has.
async function besides({ account, container, name }, taken) {
  const slash = name.lastIndexOf('/') + 1, dot = name.indexOf('.', slash + 1) < 0 ? name.length : name.indexOf('.', slash + 1);
  for (let n = 2; ; n++) {
    const other = `${name.slice(0, dot)} (${n})${name.slice(dot)}`;
    if (taken.has(other)) continue;
    if ((await ask('HEAD', pathOf(account, container, other) + '?details', { expect: [404] })).status === 404) return other;
  }
}

// Equal for the same file and target. Somebody may drop a folder again while its files are on their way.
const same = ({ file, account, container, name }) => [account, container, name, file.size, file.lastModified].join('\n');

async function add(stop, { account, container, folder }, files, choose) {
  const queued = new Set(open().map(same));
  const wanted = files.map(({ file, path }) => ({ file, account, container, name: folder + path, state: 'waiting', sent: 0 }))
    .filter(job => !queued.has(same(job)));
  if (!wanted.length) return;
  const there = await existing(account, container, folder, new Set(wanted.map(job => job.name))).catch(fault => {
    if (fault.status !== 403) throw fault;
    return confirm('You may not list this folder. If it has files of the same names, the upload replaces them.') && new Map();
  });
  if (!there) return;
  // The last job for each name.
  const planned = new Map(open().filter(job => job.account === account && job.container === container).map(job => [job.name, job]));
  const clashes = [];
  for (const job of wanted) {
    job.clash = planned.has(job.name) ? 'twice' : there.has(job.name) && await compared(job.file, there.get(job.name));
    if (job.clash === 'same') { job.state = 'left out'; closed.same++; }
    else if (job.clash) clashes.push(job);
    if (!planned.has(job.name)) planned.set(job.name, job);
  }
  const choice = clashes.length && await choose(clashes), taken = new Set(planned.keys());
  for (const job of clashes) {
    const earlier = planned.get(job.name);
    if (choice === 'both') { job.name = await besides(job, taken); taken.add(job.name); }
    else if (choice !== 'replace') { job.state = 'left out'; closed.skipped++; }
    else if (earlier !== job) {
      planned.set(job.name, job);
      if (jobs.has(earlier) || (earlier.state === 'waiting' && wanted.includes(earlier))) closed.skipped++;
      if (jobs.has(earlier)) await uploads.drop(earlier);
      earlier.state = 'left out';
    }
  }
  if (stop !== stops) return;
  for (const job of wanted) if (job.state === 'waiting') jobs.add(job);
  next();
}

// Compares a file with the row of a stored one. Large files are not read for that, and a row has no MD5 of a file in parts.
async function compared(file, row) {
  if (row.bytes !== file.size) return 'different';
  const here = file.size < 64e6 && await md5(file).catch(() => '');
  if (here === row.hash) return 'same';
  return here && !row.slo_etag && !row.s3_etag ? 'different' : 'unknown';
}

export const uploads = {
  watch: watcher => { ours.add(watcher); return () => ours.delete(watcher); },
  // Tells of each file that has arrived.
  watchArrivals: watcher => { arrivals.add(watcher); return () => arrivals.delete(watcher); },
  busy: () => comparing > 0 || open().length > 0,

  // If names are taken, `choose` is called once with these jobs: it answers 'replace', 'both' or 'skip'. One call
  // waits for the other, because it must know which files are already queued.
  add(...drop) {
    const stop = stops;
    comparing++;
    const added = adding.then(() => stop === stops && add(stop, ...drop)).finally(() => comparing--);
    adding = added.catch(() => {});
    return added;
  },
  pause() { paused = true; for (const job of jobs) if (job.state === 'running') job.stop.abort(); tell(); },
  goOn() { paused = false; rests = 0; awake(); },
  again(job) { job.state = 'waiting'; job.reason = ''; next(); },
  async drop(job) {
    job.dropped = true;
    job.stop?.abort();
    jobs.delete(job);
    next();
    await job.attempt;
    if (job.upload) await discard(job.upload);
  },
  async stopAll() {
    stops++;
    paused = true;
    const dropped = [...jobs].map(uploads.drop);
    uploads.clear();
    await Promise.all(dropped);
  },
  clear() {
    closed = { files: 0, bytes: 0, same: 0, skipped: 0 };
    for (const job of jobs) if (job.state === 'failed') jobs.delete(job);
    speed = [];
    paused = false;
    trouble = '';
    tell();
  },

  state() {
    let { bytes } = closed, sent = bytes, failed = 0;
    const rows = [], now = Date.now();
    for (const job of jobs) {
      bytes += job.file.size;
      sent += job.sent;
      if (job.state === 'failed') failed++;
      if (rows.length < MOST_SHOWN && (job.state === 'running' || job.reason)) rows.push(job);
    }
    const left = jobs.size - failed;
    if (!paused && left) speed = speed.filter(point => point.at > now - 20_000).concat({ at: now, sent });
    const first = speed[0], seconds = first ? (now - first.at) / 1000 : 0;
    const rate = seconds > 4 ? (sent - first.sent) / seconds : 0;
    return { paused, trouble, bytes, sent, closed, failed, shown: rows, open: left, total: jobs.size + closed.files, left: rate > 0 && !trouble ? (bytes - sent) / rate : null };
  },
};

// After a sign-in, the uploads continue, unless they are somebody else's.
let user;
onSession(session => {
  if (!session) return;
  if (session.user !== user) uploads.stopAll();
  else if (paused && open().some(job => job.reason)) uploads.goOn();
  user = session.user;
});
addEventListener('beforeunload', event => { if (uploads.busy()) event.preventDefault(); });
