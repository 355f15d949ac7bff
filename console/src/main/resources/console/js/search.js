// Finds files and folders with a text in their name, in a folder and below it. The server can only look for how names
// begin, so the browser reads all names: some thousands at once, and more only if the user wants that.
import { arranged, Names } from './names.js';
import { byBytes, count } from './words.js';

const PAGE = 10_000;
const AT_ONCE = 50_000;
const MOST_FOUND = 1000;

// An accent can be part of its letter or follow it, as in names from macOS.
const folded = text => text.toLowerCase().normalize();
export const spellings = text => new Set([text, text.normalize('NFC'), text.normalize('NFD')]);

export class Search extends Names {
  first = true;
  last = true;
  #found = new Map();
  #marker = '';
  #looked = 0;
  #whole = false;

  constructor(place, text, order, changed) {
    super(place, order, changed);
    this.text = text;
    this.lower = folded(text);
  }

  async open() {
    this.repeat = () => this.open();
    const goal = Math.max(AT_ONCE, this.#looked);
    this.#found = new Map();
    this.#marker = '';
    this.#looked = 0;
    this.#whole = false;
    // The server finds names that begin with the text, however many there are.
    let rows;
    for (const text of spellings(this.text)) {
      rows = await this.page({ prefix: this.folder + text, delimiter: '/', limit: MOST_FOUND });
      if (!rows) break;
      rows.forEach(row => this.#add(row));
    }
    if (rows) await this.#lookAt(goal);
    this.sort(this.order);
  }

  refresh() { return this.open(); }

  async more() {
    this.repeat = () => this.more();
    await this.#lookAt(this.#looked + AT_ONCE);
    this.sort(this.order);
  }

  async #lookAt(goal) {
    while (this.canGoOn() && this.#looked < goal) {
      this.sort(this.order);
      const rows = await this.page({ prefix: this.folder, marker: this.#marker, limit: PAGE });
      if (!rows) return;
      rows.forEach(row => this.#match(row));
      this.#marker = rows.at(-1)?.name;
      this.#looked += rows.length;
      this.#whole = rows.length < PAGE - 1;
    }
  }

  // A folder is found by its own name, and not once for each file in it.
  #match(row) {
    const name = row.name.slice(this.folder.length), parts = name.split('/');
    if (!folded(name).includes(this.lower)) return;
    if (this.lower.includes('/')) this.#add(row);
    parts.forEach((part, i) => {
      if (!folded(part).includes(this.lower)) return;
      this.#add(i === parts.length - 1 ? row : { name: `${this.folder}${parts.slice(0, i + 1).join('/')}/`, folder: true });
    });
  }

  #add(row) { if (this.#found.size < MOST_FOUND) this.#found.set(row.name, row); }

  sort(order) {
    this.order = order;
    this.rows = arranged([...this.#found.values()].sort((a, b) => byBytes(a.name, b.name)), order);
    this.changed();
  }

  canGoOn() { return !this.#whole && this.#found.size < MOST_FOUND; }

  said() {
    if (this.#found.size >= MOST_FOUND) return `The first ${count(MOST_FOUND, 'match', 'matches')}. Type more of the name to see others.`;
    return `${this.rows.length.toLocaleString()} found${this.#whole ? '' : ` in the first ${this.#looked.toLocaleString()} names`}`;
  }

  down() {}
  up() {}
}
