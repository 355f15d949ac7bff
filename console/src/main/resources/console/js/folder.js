// Shows one folder: its names, the selection, and the actions for it.
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { accountName } from './account.js';
import { html, Icon } from './html.js';
import { ask, list, pathOf, who } from './api.js';
import { open as openDialog } from './page/open.js';
import { go, link } from './place.js';
import { Listing, MOST_SORTED } from './listing.js';
import { BY_NAME } from './names.js';
import { Search, spellings } from './search.js';
import { FileList, Heads } from './file-list.js';
import { actionsFor, RowMenu } from './file/actions.js';
import { Deleted } from './file/deleted.js';
import { useDrop } from './file/drop.js';
import { HomeFolder } from './file/home-folder.js';
import { isPending, watchReleases } from './file/pending.js';
import { LargePreview } from './file/preview.js';
import { showShortcuts } from './file/shortcuts.js';
import { lazy } from './page/lazy.js';
import { ANYTHING, BucketRights } from './page/rights.js';
import { note, settle, withName } from './dialogs.js';
import { renameRow } from './commands.js';
import { deleteRows } from './deleting.js';
import { chosen as chosenFiles, dropped } from './dropped.js';
import { useFocus } from './focus.js';
import { uploads } from './uploads.js';
import { Clash } from './dock.js';
import { common, count, lastPart, shown, sizeText } from './words.js';

const Details = lazy(async () => (await import('./file/details.js')).Details, 'file');

function Path({ place }) {
  const [editing, edit] = useState(false), field = useRef();
  const parts = place.folder.split('/').filter((_, i, all) => i < all.length - 1);
  useLayoutEffect(() => {
    const key = event => { if ((event.ctrlKey || event.metaKey) && event.key === 'l') { event.preventDefault(); edit(true); } };
    addEventListener('keydown', key);
    return () => removeEventListener('keydown', key);
  }, []);
  // At once, so that no key goes elsewhere.
  useLayoutEffect(() => { if (editing) { field.current.focus(); field.current.setSelectionRange(1e6, 1e6); } }, [editing]);
  const move = text => {
    const [container, ...rest] = text.replace(/^\//, '').split('/');
    edit(false);
    if (!container) return;
    const path = rest.join('/'), slash = path.lastIndexOf('/') + 1;
    go({ account: place.account, container, folder: path.slice(0, slash), object: slash < path.length ? path : undefined });
  };
  // Tab completes the text as far as all matching names agree.
  const complete = async event => {
    const [container, ...rest] = event.target.value.split('/'), prefix = rest.join('/');
    if (event.key === 'Escape') edit(false);
    if (event.key !== 'Tab' || event.shiftKey || !rest.length) return;
    event.preventDefault();
    let rows = [];
    for (const spelt of spellings(prefix)) {
      if (!rows.length) ({ rows } = await list(pathOf(place.account, container), { prefix: spelt, delimiter: '/', limit: 1000 }).catch(() => ({ rows })));
    }
    const names = rows.map(row => row.subdir ?? row.name).filter(name => name !== prefix);
    if (!names.length || !field.current) return;
    field.current.value = container + '/' + common(names[0], names.at(-1));
  };
  if (editing) {
    return html`<form class="where" onSubmit=${event => { event.preventDefault(); move(field.current.value); }}>
      <input ref=${field} aria-label="Path" defaultValue=${place.container + '/' + place.folder} onKeyDown=${complete} onBlur=${() => edit(false)} autocomplete="off" spellcheck=${false} /></form>`;
  }
  const isOwn = place.account === who()?.account;
  return html`<nav class="where" aria-label="Path"><a class=${isOwn ? 'root' : 'root other'} href=${link({ account: place.account })}>${isOwn ? 'All' : accountName(place.account)}</a><b>/</b>
    <a href=${link({ account: place.account, container: place.container })}>${shown(place.container)}</a><b>/</b>
    ${parts.map((part, i) => html`<a href=${link({ account: place.account, container: place.container, folder: parts.slice(0, i + 1).join('/') + '/' })}>${shown(part) || '(no name)'}</a><b>/</b>`)}
    <button class="quiet ghost" onClick=${() => edit(true)}>Go to <kbd>Ctrl L</kbd></button></nav>`;
}

// The order that the user chose last is that of the next folder, too.
let order = BY_NAME;

function useListing(place, find) {
  const [, draw] = useState(0);
  const listing = useMemo(() => {
    const changed = () => draw(n => n + 1);
    return find ? new Search(place, find, order, changed) : new Listing(place, order, changed);
  }, [place.container, place.folder, find]);
  useEffect(() => {
    // A search begins when the user stops typing.
    const timer = setTimeout(() => listing.open(find ? '' : place.object ?? ''), find ? 300 : 0);
    return () => { clearTimeout(timer); listing.close(); };
  }, [listing]);
  return listing;
}

// Shows what arrives in the folder: once after several files, but every few seconds while there are many.
function useArrivals({ account, container, folder }, listing, changed) {
  useEffect(() => {
    let waiting = 0, since = 0;
    const show = () => { since = 0; listing.refresh(); changed(); };
    const end = uploads.watchArrivals(job => {
      if (job.account !== account || job.container !== container || !job.name.startsWith(folder)) return;
      since ||= Date.now();
      clearTimeout(waiting);
      waiting = setTimeout(show, Math.max(0, Math.min(600, since + 3000 - Date.now())));
    });
    return () => { clearTimeout(waiting); end(); };
  }, [listing]);
}

function summary(listing, rows) {
  if (listing.said) return listing.busy ? `${listing.said()}, looking` : listing.said();
  if (!rows.length) return listing.busy ? 'Looking' : '';
  if (!listing.first || !listing.last) return `From ${shown(lastPart(rows[0].name))} on.${listing.fault ? '' : ' Scroll for more, or press End for the last.'}`;
  const folders = rows.filter(row => row.folder).length, files = rows.length - folders;
  const bytes = rows.reduce((sum, row) => sum + (row.bytes ?? 0), 0);
  return [folders && count(folders, 'folder'), files && `${count(files, 'file')}, ${sizeText(bytes)}`].filter(Boolean).join(', ');
}

// `changed` is told when the container has other content.
export function Folder({ place, changed }) {
  const [find, setFind] = useState('');
  const [chosen, choose] = useState(() => new Set(place.object ? [place.object] : []));
  // Names, because the places of rows change when others are loaded above them.
  const [activeName, setActive] = useState(), [anchorName, setAnchor] = useState();
  const [wrong, setWrong] = useState('');
  const search = useRef(), files = useRef(), folders = useRef(), box = useRef();
  const listing = useListing(place, find);
  const { account, container, folder } = place;
  useFocus(() => box.current);
  useArrivals(place, listing, changed);
  const again = () => { listing.refresh(); changed(); };
  useEffect(() => watchReleases(again), [listing]);
  if (listing.rows.some(row => isPending(place, row.name))) listing.rows = listing.rows.filter(row => !isPending(place, row.name));
  const rows = listing.rows, picked = rows.filter(row => chosen.has(row.name)), active = rows.findIndex(row => row.name === activeName);
  // A search keeps the rights that the listing has found.
  const known = useRef(ANYTHING), may = known.current = listing.may ?? known.current;
  useLayoutEffect(() => {
    if (!place.object) return;
    choose(new Set([place.object]));
    if (rows.length && !listing.busy && !rows.some(row => row.name === place.object)) listing.open(place.object);
  }, [place.object]);
  const show = object => { if ((object ?? null) !== place.object) go({ account, container, folder, object }, true); };

  const pick = (index, { toggle, range, move }) => {
    // Uses the current rows, not those of the last drawing: the key End may have loaded others.
    const { rows } = listing;
    if (!rows[index]) return;
    setActive(rows[index].name);
    if (move) return;
    const next = new Set(toggle ? chosen : []), anchor = rows.findIndex(row => row.name === anchorName);
    if (range && anchor >= 0) {
      for (let i = Math.min(anchor, index); i <= Math.max(anchor, index); i++) next.add(rows[i].name);
    } else {
      if (toggle && next.has(rows[index].name)) next.delete(rows[index].name); else next.add(rows[index].name);
      setAnchor(rows[index].name);
    }
    choose(next);
    // A box only chooses: on a phone, the details would cover the list.
    const only = !toggle && next.size === 1 && rows.find(row => next.has(row.name));
    show(only && !only.folder ? only.name : undefined);
  };
  const open = row => {
    if (row.folder) go({ account, container, folder: row.name });
    else { choose(new Set([row.name])); show(row.name); }
  };
  const guard = work => async () => { setWrong(''); try { await work(); } catch (fault) { setWrong(fault.message); } };
  // The keyboard goes on beside the files that leave the list.
  const deselect = () => {
    const stays = row => !isPending(place, row.name);
    if (active >= 0) setActive((rows.slice(active).find(stays) ?? rows.findLast(stays))?.name);
    choose(new Set());
    show();
  };
  const context = { account, container, folder, again, deselect, may };
  const removePicked = guard(() => deleteRows(context, picked));
  const rename = () => picked.length === 1 && may('delete') && renameRow(context, picked[0]);
  const chooseAll = all => { choose(new Set(all ? rows.map(row => row.name) : [])); show(); };
  const enlarge = async first => {
    const hasOthers = rows.some(row => !(listing.first && listing.last) || (!row.folder && row.name !== first));
    const last = await openDialog(LargePreview, { account, container, first, hasOthers, neighbour: (name, step) => listing.neighbour(name, step) });
    if (last !== first) pick(listing.rows.findIndex(row => row.name === last), {});
  };
  // For all that is chosen if the row is part of it. Without a pointer, it appears at the end of the row.
  const menu = async (index, pointer) => {
    const row = rows[index], some = chosen.has(row.name) ? picked : [row];
    const { right, bottom } = (document.getElementById('row-' + index) ?? box.current).getBoundingClientRect();
    const views = some.length > 1 || row.folder ? [] : [{ name: 'View', run: () => enlarge(row.name) }, { name: 'Details', run: () => open(row) }];
    if (some !== picked) { choose(new Set([row.name])); show(); }
    setActive(row.name);
    box.current.focus();
    const action = await openDialog(RowMenu, { actions: [...views, ...actionsFor(context, some)], x: pointer?.x ?? right - 208, y: pointer?.y ?? bottom });
    if (action) guard(action.run)();
  };
  const keys = event => {
    const at = rows[active] ? active : rows.indexOf(picked[0]), isOnlyFile = picked.length === 1 && picked[0] === rows[at] && !picked[0].folder;
    if (event.key === 'Enter' && rows[at]) open(rows[at]);
    else if (event.key === ' ' && isOnlyFile && !event.ctrlKey) { if (!event.repeat) enlarge(picked[0].name); }
    else if (event.key === ' ') pick(at, { toggle: true });
    else if (rows[at] && (event.key === 'ContextMenu' || (event.key === 'F10' && event.shiftKey))) menu(at);
    else if (event.key === 'Backspace') { const up = folder.replace(/[^/]*\/$/, ''); go(folder ? { account, container, folder: up } : { account }); }
    else if (event.key === 'Delete' && picked.length && may('delete')) removePicked();
    else if (event.key === 'F2') rename();
    else if (event.key === '/') search.current.focus();
    else if (event.key === 'Escape') chooseAll(false);
    else if (event.key === 'a' && (event.ctrlKey || event.metaKey)) chooseAll(true);
    else return;
    event.preventDefault();
  };
  const upload = async found => {
    setWrong('');
    try {
      await settle();
      await uploads.add({ account, container, folder }, found, jobs => openDialog(Clash, { jobs }));
    } catch (fault) { note(fault.message, { seconds: 12 }); } // The user may have moved on to another folder.
  };
  const over = useDrop(async transfer => {
    const found = [];
    try {
      for await (const one of dropped(transfer)) found.push(one);
      upload(found);
    } catch (fault) { setWrong(fault.message); }
  });
  const newFolder = () => withName({ title: 'New folder', label: 'Name', act: 'Create folder', about: 'You can also drop a whole folder here.' }, async name => {
    const made = folder + name.replace(/\/*$/, '/');
    await ask('PUT', pathOf(account, container, made), { headers: { 'Content-Type': 'application/directory' }, body: '' });
    go({ account, container, folder: made });
  });
  const empty = !rows.length && !listing.busy && !listing.fault;
  const { object } = place;
  const sort = next => { order = next; listing.sort(next); };
  const searching = event => {
    if (event.key === 'Escape') setFind('');
    if (['Escape', 'Enter', 'ArrowDown'].includes(event.key)) { event.preventDefault(); box.current?.focus(); }
  };
  return html`<main class=${`sheet ${over ? 'over' : ''} ${listing.fault?.status === 404 ? 'missing' : ''}`}>
    <h1 class="unseen">${shown(container + '/' + folder)}</h1><div class="path"><${Path} place=${place} />
      ${listing.versions && html`<a class="button" href=${link({ page: 'past', account, container, folder })} aria-label="History"><${Icon} name="clock" /><span>History</span></a>`}
      <a class="button" href=${link({ page: 'container', account, container })} aria-label="Settings"><${Icon} name="gear" /><span>Settings</span></a></div>
    <div class="tools">${may('write') && html`<button class="main" onClick=${() => files.current.click()}><${Icon} name="up" />Upload</button>
      ${'webkitdirectory' in HTMLInputElement.prototype && html`<button onClick=${() => folders.current.click()}>Upload folder</button>`}<button onClick=${newFolder}><${Icon} name="folder" />New folder</button>`}
      <input class="unseen" type="file" multiple tabindex="-1" aria-label="Files to upload" ref=${files} onChange=${event => { upload(chosenFiles(event.target.files)); event.target.value = ''; }} />
      <input class="unseen" type="file" webkitdirectory tabindex="-1" aria-label="Folder to upload" ref=${folders} onChange=${event => { upload(chosenFiles(event.target.files)); event.target.value = ''; }} />
      <span class="gap"></span><label class="find"><${Icon} name="find" /><span class="unseen">Find in this folder and below</span><input type="search" ref=${search} value=${find} placeholder="Find in this folder" onInput=${event => setFind(event.target.value)} onKeyDown=${searching} /></label></div>
    ${wrong && html`<p class="wrong bar" role="alert">${wrong}</p>`}
    ${listing.fault && rows.length > 0 && html`<p class="wrong bar" role="alert">This list is not complete. ${listing.fault.message} <button class="text" onClick=${() => listing.tryAgain()}>Try again</button></p>`}
    ${listing.tooMany && html`<p class="soft bar" role="status">Only folders with fewer than ${MOST_SORTED.toLocaleString()} names can be sorted. This one stays in the order of its names.</p>`}
    ${rows.length > 0 && html`<${Heads} order=${listing.tooMany ? BY_NAME : listing.order} sort=${sort} all=${picked.length === rows.length} some=${picked.length > 0} chooseAll=${chooseAll} />`}
    ${listing.fault && !rows.length ? html`<div class="empty" role="alert"><${Icon} name="warn" /><h2>${listing.fault.status === 404 ? 'There is no such bucket' : listing.fault.message}</h2>
        ${listing.fault.status === 404 ? html`<a class="button" href=${link({ account })}>All buckets</a>` : html`${listing.fault.status === 403 && html`<${HomeFolder} ...${place} />`}<button onClick=${again}>Try again</button>`}</div>`
      : empty ? html`<div class="empty" tabindex="-1" ref=${box} onKeyDown=${keys}><${Icon} name=${find ? 'find' : 'up'} /><h2>${!find ? (may('write') ? 'Drop files or folders here' : 'This folder is empty') : listing.canGoOn() ? 'Nothing found yet' : `No name here contains “${shown(find)}”`}</h2>
          ${!find && may('write') && html`<p>or choose them with Upload. You can pause uploads of large files, and continue them later.</p>`}</div>`
        : html`<${FileList} box=${box} listing=${listing} folder=${folder} chosen=${chosen} active=${active} pick=${pick} open=${open} menu=${menu} keys=${keys} />`}
    ${(rows.length > 0 || find || listing.versions) && html`<div class=${picked.length ? 'foot chosen' : 'foot'}><span>${summary(listing, rows)}</span>${find && !listing.busy && listing.canGoOn() && html`<button class="quiet" onClick=${() => listing.more()}>Search on</button>`}<span class="gap"></span>
      ${listing.versions && !picked.length && html`<button class="quiet" onClick=${() => openDialog(Deleted, { context })}>Deleted files</button>`}
      ${!picked.length ? html`<button class="quiet keys-help" onClick=${showShortcuts}>Shortcuts <kbd>?</kbd></button>`
        : html`<span>${count(picked.length, 'item')} chosen${picked.length === rows.length && !(listing.first && listing.last) && ', but the folder has more'}</span>
          ${!object && actionsFor(context, picked).map(({ name, run, danger }) => html`<button key=${name} class=${danger ? 'quiet danger' : 'quiet'} onClick=${guard(run)}>${name}</button>`)}`}</div>`}</main>
    ${object ? html`<${BucketRights.Provider} value=${may}><${Details} key=${object} context=${context} name=${object} listed=${rows.find(row => row.name === object)?.last_modified} close=${() => chooseAll(false)} refresh=${again} enlarge=${() => enlarge(object)} /><//>`
      : html`<aside class="facts none"></aside>`}`;
}
