// Names on the page: part of a listing, or what a search has found.
import { expiries, list, pathOf } from './api.js';
import { rightsIn } from './page/rights.js';

// More rows would make scrolling slow.
export const KEEP = 5000;
// The server tells the dates of so many files at once.
const MOST_DATES = 100;

export const BY_NAME = { by: 'name', down: false };

// Folders come first, in the order of their names. The given rows have that order, which is the server's.
export function arranged(rows, { by, down }) {
  const folders = rows.filter(row => row.folder), files = rows.filter(row => !row.folder);
  if (by !== 'name') files.sort((a, b) => (a[by] < b[by] ? -1 : a[by] > b[by] ? 1 : 0) * (down ? -1 : 1));
  else if (down) { folders.reverse(); files.reverse(); }
  return folders.concat(files);
}

export class Names {
  rows = [];
  // The number of rows that were added on top since the last drawing (negative: removed). The view scrolls with them.
  shift = 0;
  // The name to scroll to at the next drawing, and the name that is now on top.
  goal = '';
  top = '';
  // Whether the first and the last name are among the rows.
  first = false;
  last = false;
  fault = null;
  // Does again what has failed.
  repeat = () => this.open();
  busy = true;
  // What the user may do in the container; null until the server has said it.
  may = null;
  // Whether the container keeps, or once kept, deleted files as earlier versions.
  versions = false;
  stop = new AbortController();
  #dates = new Map();

  constructor({ account, container, folder }, order, changed) {
    this.path = pathOf(account, container);
    this.folder = folder;
    this.order = order;
    this.changed = changed;
  }

  // Gets rows from the server, or null if that fails.
  async page(query) {
    this.busy = true;
    this.fault = null;
    this.changed();
    try {
      const { rows, headers } = await list(this.path, { ...query, details: '' }, this.stop.signal);
      this.versions = headers.has('x-versions-enabled');
      this.may = rightsIn(headers);
      return rows.map(row => (row.subdir === undefined ? { written: row.last_modified, ...row } : { name: row.subdir, folder: true }))
        // An object with the name of the folder only marks it, and is not part of its content.
        .filter(row => row.name !== this.folder);
    } catch (fault) {
      if (fault.name !== 'AbortError') this.fault = fault;
      return null;
    } finally {
      this.busy = false;
    }
  }

  tryAgain() {
    this.fault = null;
    return this.repeat();
  }

  // The file before or after a name, with more rows if that needs them. If all names are here, the first follows the last.
  async neighbour(name, step) {
    for (;;) {
      const files = (step > 0 ? this.rows : this.rows.toReversed()).filter(row => !row.folder);
      const next = files[files.findIndex(row => row.name === name) + 1];
      if (next) return next.name;
      if (this.busy || !this.rows.length || (step > 0 ? this.last : this.first)) return this.first && this.last ? files[0]?.name ?? name : name;
      this.fault = null;
      await (step > 0 ? this.down() : this.up());
      if (this.fault) throw this.fault;
      this.stop.signal.throwIfAborted();
    }
  }

  // When a file expires, in seconds since 1970; 0 is never.
  expiry(row) { return this.#dates.get(row.name)?.date ?? 0; }

  // Listings do not say when files expire. This asks for some of them, unless they have not changed since the last time.
  async findExpiries(rows) {
    const files = rows.filter(row => !row.folder && this.#dates.get(row.name)?.of !== row.last_modified).slice(0, MOST_DATES);
    if (!files.length) return;
    const dates = await expiries(this.path, files.map(row => row.name)).catch(() => []);
    if (this.#dates.size > KEEP) this.#dates.clear();
    dates.forEach((date, i) => this.#dates.set(files[i].name, { date, of: files[i].last_modified }));
    if (dates.some(Boolean)) this.changed();
  }

  close() { this.stop.abort(); }
}
