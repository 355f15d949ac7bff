// A part of a folder, which may have millions of names. It grows in both directions while the user scrolls.
import { arranged, KEEP, Names } from './names.js';

const PAGE = 1000;
// Other orders than that of names need all of them, which the server gives at once up to this number.
export const MOST_SORTED = 10_000;
export const END = Symbol('end');

// A listing begins after its `marker`. To include a name, use the greatest name before it, which this returns.
export function before(name) {
  const last = name.codePointAt(name.length - (name.codePointAt(name.length - 2) > 0xffff ? 2 : 1));
  const head = name.slice(0, name.length - (last > 0xffff ? 2 : 1));
  if (last === 0) return head;
  return head + String.fromCodePoint(last === 0xe000 ? 0xd7ff : last - 1) + '\u{10ffff}';
}

export class Listing extends Names {
  // Whether the folder has too many names for the chosen order.
  tooMany = false;

  #page(query) { return this.page({ prefix: this.folder, delimiter: '/', limit: PAGE, ...query }); }

  #show(rows, first, last, from) {
    const shown = first && last ? arranged(rows, this.order) : rows;
    Object.assign(this, { rows: shown, first, last, goal: from === END ? shown.at(-1)?.name : from || shown[0]?.name });
  }

  // Shows the beginning, the end, or the names around a given one.
  async open(from = '') {
    this.repeat = () => this.open(from);
    const sorted = this.order.by !== 'name' || this.order.down;
    if (!sorted || this.tooMany || !await this.#openWhole(from)) await this.#openPart(from);
    this.changed();
  }

  async #openWhole(from) {
    const rows = await this.#page({ limit: MOST_SORTED });
    this.tooMany = rows?.length >= MOST_SORTED - 1;
    if (rows && !this.tooMany) this.#show(rows, true, true, from);
    return !this.tooMany;
  }

  async #openPart(from) {
    const end = from === END;
    let rows = await this.#page(end ? { reverse: true } : {});
    let first = !end || rows?.length < PAGE - 1, last = end || rows?.length < PAGE - 1;
    if (end) rows?.reverse();
    if (rows && from && !end && !last) {
      const marker = before(from), above = await this.#page({ marker, reverse: true }), below = above && await this.#page({ marker });
      first = above?.length < PAGE - 1;
      last = below?.length < PAGE - 1;
      rows = below && above.reverse().concat(below);
    }
    if (rows) this.#show(rows, first, last, from);
  }

  sort(order) {
    this.order = order;
    this.tooMany = false;
    return this.open();
  }

  // Loads the same place again, to show changes.
  refresh() { return this.open(this.first && this.top === this.rows[0]?.name ? '' : this.top); }

  async down() {
    if (this.busy || this.last || this.fault || !this.rows.length) return;
    this.repeat = () => this.down();
    const rows = await this.#page({ marker: this.rows.at(-1).name });
    if (rows) {
      const all = this.rows.concat(rows), cut = Math.max(0, all.length - KEEP);
      this.rows = all.slice(cut);
      this.last = rows.length < PAGE - 1;
      this.first &&= !cut;
      this.shift -= cut;
    }
    this.changed();
  }

  async up() {
    if (this.busy || this.first || this.fault || !this.rows.length) return;
    this.repeat = () => this.up();
    const rows = await this.#page({ marker: this.rows[0].name, reverse: true });
    if (rows) {
      const all = rows.reverse().concat(this.rows);
      this.rows = all.slice(0, KEEP);
      this.first = rows.length < PAGE - 1;
      this.last &&= all.length <= KEEP;
      this.shift += rows.length;
    }
    this.changed();
  }
}
