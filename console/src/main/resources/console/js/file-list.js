// The names of a folder. The page contains only the visible ones.
import { useEffect, useLayoutEffect, useState } from 'preact/hooks';
import { html, Icon, kindOf } from './html.js';
import { END } from './listing.js';
import { moment, shown, size, sizeText, when } from './words.js';

const narrow = matchMedia('(max-width: 720px)');
const NEAR = 3000;

function Row({ row, folder, index, at, height, chosen, active, here, expiry, pick, open, menu }) {
  const name = row.name.slice(folder.length), s = row.folder ? null : size(row.bytes);
  const date = row.folder ? '' : when(moment(row.written)), end = expiry > 0 && `expires ${when(new Date(expiry * 1000))}`;
  const box = event => { event.stopPropagation(); pick(index, { toggle: true, range: event.shiftKey }); };
  return html`<div role="row" id=${'row-' + index} class=${`row ${row.folder ? 'folder' : ''} ${chosen ? 'chosen' : ''} ${active ? 'active' : ''}`}
    aria-rowindex=${here} aria-selected=${chosen} style=${{ top: at + 'px', height: height + 'px' }}
    onClick=${event => (row.folder && !event.ctrlKey && !event.metaKey && !event.shiftKey ? open(row) : pick(index, { toggle: event.ctrlKey || event.metaKey, range: event.shiftKey }))}
    onDblClick=${event => event.target.closest('.tick') || open(row)} onContextMenu=${event => { event.preventDefault(); menu(index, event); }}>
    <span role="gridcell" class="tick" onClick=${box}><span class=${chosen ? 'box on' : 'box'}></span><span class="unseen">${chosen ? 'chosen' : ''}</span></span>
    <span role="gridcell" class="name"><${Icon} name=${kindOf(row.name, row.content_type)} /><span title=${shown(name)}>${shown(name)}
      <em>${row.folder ? 'folder' : `${sizeText(row.bytes)} · ${end || date}`}</em></span>${end && html`<small>${end}</small>`}</span>
    <span role="gridcell" class="size soft">${s && html`<b>${s.n}</b><span>${s.unit}</span>`}</span>
    <span role="gridcell" class="when soft">${date}</span>
    <span role="gridcell"><button class="quiet menu" tabindex="-1" aria-haspopup="menu" aria-label=${'Actions for ' + shown(name)} onClick=${event => { event.stopPropagation(); menu(index); }}>
      <svg class="i" viewBox="0 0 18 18" aria-hidden="true"><path d="M4 9h.01M9 9h.01M14 9h.01" /></svg></button></span></div>`;
}

const COLUMNS = [['name', 'Name', ''], ['bytes', 'Size', 'size'], ['written', 'Changed', 'when']];

// The largest and the newest files come first, until the user turns the order.
export function Heads({ order, sort, all, some, chooseAll }) {
  return html`<div class="row head"><label class="tick"><input type="checkbox" aria-label="Choose all" checked=${all} indeterminate=${some && !all} onChange=${() => chooseAll(!all)} /></label>
    ${COLUMNS.map(([by, text, style]) => {
    const on = order.by === by, down = on ? !order.down : by !== 'name';
    return html`<span class=${style}><button class="quiet" aria-pressed=${on} title=${`Sort by ${text.toLowerCase()}`} onClick=${() => sort({ by, down })}>
      ${text}<${Icon} name=${!on ? 'none' : order.down ? 'falling' : 'rising'} /></button></span>`;
  })}</div>`;
}

export function FileList({ box, listing, folder, chosen, active, pick, open, menu, keys }) {
  const [top, setTop] = useState(0), [high, setHigh] = useState(600);
  const height = narrow.matches ? 56 : 36, rows = listing.rows;
  useLayoutEffect(() => {
    const grown = new ResizeObserver(() => setHigh(box.current?.clientHeight ?? 600));
    grown.observe(box.current);
    return () => grown.disconnect();
  }, []);
  useLayoutEffect(() => {
    const { shift, goal } = listing, view = box.current;
    listing.shift = 0;
    listing.goal = '';
    if (goal) {
      const at = Math.max(0, rows.findIndex(row => row.name === goal)) * height;
      // Does not scroll if the row is visible already.
      if (goal !== listing.top && (at < view.scrollTop || at + height > view.scrollTop + view.clientHeight)) view.scrollTop = at - view.clientHeight / 3;
      else if (goal === listing.top) view.scrollTop = at;
    } else if (shift) view.scrollTop += shift * height;
    listing.top = rows[Math.floor(view.scrollTop / height)]?.name ?? '';
  });
  useLayoutEffect(() => {
    if (active < 0 || active >= rows.length) return;
    const at = active * height, view = box.current;
    if (at < view.scrollTop) view.scrollTop = at;
    else if (at + height > view.scrollTop + view.clientHeight) view.scrollTop = at + height - view.clientHeight;
  }, [rows[active]?.name]);
  const scrolled = event => {
    const view = event.currentTarget;
    setTop(view.scrollTop);
    if (view.scrollTop + NEAR > view.scrollHeight - view.clientHeight) listing.down();
    if (view.scrollTop < NEAR) listing.up();
  };
  const key = event => {
    const page = Math.max(1, Math.floor(high / height) - 1);
    const steps = { ArrowDown: 1, ArrowUp: -1, PageDown: page, PageUp: -page };
    if (event.key in steps) {
      event.preventDefault();
      pick(Math.max(0, Math.min(rows.length - 1, active + steps[event.key])), { range: event.shiftKey, move: event.ctrlKey });
    } else if (event.key === 'Home' || event.key === 'End') {
      event.preventDefault();
      listing.open(event.key === 'End' ? END : '').then(() => pick(event.key === 'End' ? listing.rows.length - 1 : 0, {}));
    } else {
      keys(event);
    }
  };
  const from = Math.max(0, Math.floor(top / height) - 5), seen = rows.slice(from, from + Math.ceil(high / height) + 12);
  const whole = listing.first && listing.last;
  // Waits until the user stops scrolling.
  useEffect(() => {
    const timer = setTimeout(() => listing.findExpiries(seen), 300);
    return () => clearTimeout(timer);
  }, [from, listing.rows]);
  return html`<div class=${rows.length * height > high ? 'list long' : 'list'} role="grid" tabindex="0" ref=${box} onScroll=${scrolled} onKeyDown=${key} aria-label="Files in this folder" aria-multiselectable="true"
    aria-rowcount=${whole ? rows.length : -1} aria-activedescendant=${active >= 0 ? 'row-' + active : undefined}>
    <div role="rowgroup" style=${{ height: rows.length * height + 'px' }}>${seen.map((row, i) => html`<${Row} key=${row.name} row=${row} folder=${folder} index=${from + i}
      here=${whole ? from + i + 1 : undefined} at=${(from + i) * height} height=${height} chosen=${chosen.has(row.name)} active=${from + i === active} expiry=${listing.expiry(row)} pick=${pick} open=${open} menu=${menu} />`)}</div></div>`;
}
