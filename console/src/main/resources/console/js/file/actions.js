// @ts-check
// What the user can do with chosen rows, and the menu that offers it.
import { useLayoutEffect, useRef } from 'preact/hooks';
import { pathOf, save, saveZip } from '../api.js';
import { copyRow, renameRow, Share } from '../commands.js';
import { deleteLater, deleteRows } from '../deleting.js';
import { html } from '../html.js';
import { open } from '../page/open.js';
import { mayCopy } from '../page/rights.js';

/** @import { Asked, Context, Row } from './model.js' */
/** @typedef {{name: string, run: () => unknown, danger?: boolean}} Action */

// Browsers drop further downloads.
const MOST_DOWNLOADS = 10;
const MARGIN = 8;

/** @type {(context: Context, rows: Row[]) => Action[]} */
export function actionsFor(context, rows) {
  const { account, container, folder, may } = context, names = rows.map(row => row.name);
  const areFiles = !rows.some(row => row.folder), isOne = rows.length === 1;
  const download = async () => { for (const name of names) await save(pathOf(account, container, name)); };
  return [
    areFiles && rows.length <= MOST_DOWNLOADS && { name: 'Download', run: download },
    areFiles && isOne ? may('own') && { name: 'Share link', run: () => open(Share, { context, name: names[0] }) }
      : { name: 'Download as ZIP', run: () => saveZip(account, container, folder, names) },
    isOne && may('delete') && { name: 'Rename or move', run: () => renameRow(context, rows[0]) },
    isOne && mayCopy(may) && { name: 'Copy', run: () => copyRow(context, rows[0]) },
    areFiles && may('delete') && { name: 'Delete later', run: () => deleteLater(context, rows), danger: true },
    may('delete') && { name: 'Delete', run: () => deleteRows(context, rows), danger: true },
  ].flatMap(action => action || []);
}

/**
 * Closes with the chosen action.
 * @param {Asked & {actions: Action[], x: number, y: number}} props
 */
export function RowMenu({ close, actions, x, y }) {
  const box = useRef(/** @type {HTMLDialogElement | null} */ (null));
  useLayoutEffect(() => {
    const dialog = /** @type {HTMLDialogElement} */ (box.current);
    dialog.showModal();
    dialog.style.left = Math.max(0, Math.min(x, innerWidth - dialog.offsetWidth - MARGIN)) + 'px';
    dialog.style.top = Math.max(0, Math.min(y, innerHeight - dialog.offsetHeight - MARGIN)) + 'px';
    return () => dialog.close();
  }, []);
  /** @param {KeyboardEvent} event */
  const key = event => {
    const items = [...box.current?.querySelectorAll('button') ?? []], at = items.findIndex(one => one === event.target);
    const next = { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: -1 }[event.key];
    if (next === undefined) return;
    event.preventDefault();
    items.at(next % items.length)?.focus();
  };
  return html`<dialog class="row-menu" aria-label="Actions" ref=${box} onCancel=${() => close()} onKeyDown=${key}
    onContextMenu=${(/** @type {Event} */ event) => event.preventDefault()}
    onClick=${(/** @type {Event} */ event) => event.target === box.current && close()}>
    <div role="menu" aria-label="Actions">${actions.map(action => html`<button role="menuitem"
      class=${action.danger ? 'quiet danger' : 'quiet'} onClick=${() => close(action)}>${action.name}</button>`)}
    </div></dialog>`;
}
