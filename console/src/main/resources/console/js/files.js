// Shows containers and their content.
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { accountName, storageAccount } from './account.js';
import { html, Icon } from './html.js';
import { ask, list, pathOf, who } from './api.js';
import { go, link } from './place.js';
import { Name, question, withName } from './dialogs.js';
import { count, shown, size, sizeText } from './words.js';
import { useFocus } from './focus.js';
import { useShortcuts } from './file/shortcuts.js';
import { Folder } from './folder.js';
import { ReadersCell } from './readers.js';
import { ownsAccount } from './page/rights.js';
import { lazy } from './page/lazy.js';
import { OtherAccounts } from './file/accounts.js';
import { Dock } from './dock.js';

const Settings = lazy(async () => (await import('./bucket/settings.js')).Settings, 'bucket', 'policy', 'file');
const Past = lazy(async () => (await import('./past/past.js')).Past, 'past');

const PAGE = 1000;

// The containers of an account; `more` loads the next ones.
function useContainers(account) {
  const [state, set] = useState({ rows: null, more: false, fault: null, used: null });
  const load = async (marker = '', before = []) => {
    try {
      const { rows, headers } = await list(pathOf(account), { limit: PAGE, marker });
      const number = name => Number(headers.get(name) ?? NaN);
      set({
        rows: before.concat(rows), more: rows.length === PAGE, fault: null,
        used: { bytes: number('X-Account-Bytes-Used'), objects: number('X-Account-Object-Count'), quota: number('X-Account-Quota-Bytes') || number('X-Account-Meta-Quota-Bytes') },
      });
    } catch (fault) {
      const hint = `You may not list the buckets. To open one by name, enter ${accountName(account)}/NAME.`;
      set(old => ({ ...old, fault: fault.status === 403 ? new Error(hint) : fault }));
    }
  };
  useEffect(() => { load(); }, [account]);
  return { ...state, load, anew: () => { set(old => ({ ...old, rows: null })); load(); }, next: () => load(state.rows.at(-1).name, state.rows) };
}

const isBucketName = name => /^(?!\d+(\.\d+){3}$).{3,63}$/.test(name) && name.split('.').every(part => /^(?!-)[a-z0-9-]*[a-z0-9]$/.test(part));
const aboutName = name => (!name || isBucketName(name) ? 'It holds your files, and says who may read them. Other users cannot see it until you let them.'
  : 'This name works here and with Swift, but S3 programs may refuse it. They want 3 to 63 lower-case letters, digits, hyphens and dots, with a letter or digit at each end.');

// Only S3's API keeps a name from meaning the buckets of two accounts.
async function create(account, bucket) {
  if (!who().endpoints.s3 || !isBucketName(bucket)) return ask('PUT', pathOf(account, bucket));
  const { s3 } = await import('./s3/client.js');
  return s3('PUT', { account, bucket }).catch(fault => {
    throw fault.code === 'BucketAlreadyExists' ? new Error('Another account has a bucket of that name, and names are unique in this cluster. Choose another one.') : fault;
  });
}

export function newContainer(account, known, done) {
  const check = name => (name.includes('/') ? 'A bucket has no / in its name.'
    : new TextEncoder().encode(name).length > 256 ? 'This is longer than 256 bytes.'
      : known?.some(row => row.name === name) ? 'There is a bucket of that name.' : '');
  return withName({ title: 'New bucket', label: 'Name', act: 'Create bucket', check, about: aboutName }, async name => {
    await create(account, name);
    done?.();
    go({ account, container: name });
  });
}

async function openOther() {
  const name = await question(({ close }) => html`<${Name} close=${close} title="Open another account" label="Account or bucket" act="Open"
    about="For example sales, or sales/photos if you were let into that bucket only." />`);
  if (!name) return;
  const [account, container = '', ...folder] = name.replace(/^\/(v1\/)?/, '').split('/');
  go({ account: storageAccount(account), container, folder: folder.join('/') });
}

function Fault({ fault, again }) {
  return html`<div class="empty" role="alert"><${Icon} name="warn" /><h2>${fault.message}</h2>${again && html`<button onClick=${again}>Try again</button>`}</div>`;
}

function Containers({ account, session, all }) {
  const { rows, fault, used } = all;
  const sheet = useRef();
  useFocus(() => sheet.current.querySelector('td a') ?? sheet.current.querySelector('button'));
  const add = () => newContainer(account, rows, all.load);
  // Who sees the figures of another account, and is no operator, has rights from its ACL.
  const creates = ownsAccount(account) || (account === session.account ? session.creates_buckets : !session.operator && used?.bytes >= 0);
  return html`<main class="sheet alone" ref=${sheet}><div class="headline"><h1>${account === session.account ? 'Buckets' : `Buckets of ${accountName(account)}`}</h1>
      ${creates && html`<button class="main" onClick=${add}><${Icon} name="plus" />New bucket</button>`}<button onClick=${openOther}>Open by name</button></div>
    ${fault ? html`<${Fault} fault=${fault} again=${rows && all.more ? all.next : () => all.load()} />`
      : !rows ? html`<p class="late soft">Looking for buckets</p>`
        : !rows.length ? html`<div class="empty"><${Icon} name="folder" /><h2>Nothing here yet</h2><p>A bucket holds your files.</p></div>`
          : html`<div class="scroll"><table class="containers"><thead><tr><th>Name</th><th class="num">Files</th><th class="num">Size</th><th class="readers">Who may read</th><th><span class="unseen">Settings</span></th></tr></thead>
            <tbody>${rows.map(row => { const s = size(row.bytes); return html`<tr key=${row.name}><td><a href=${link({ account, container: row.name })}><${Icon} name="folder" /><span>${shown(row.name)}</span></a></td>
              <td class="num">${row.count.toLocaleString()}</td><td class="size"><b>${s.n}</b><span>${s.unit}</span></td><${ReadersCell} account=${account} container=${row.name} />
              <td><a class="button quiet" href=${link({ page: 'container', account, container: row.name })} aria-label=${'Settings of ' + shown(row.name)}><${Icon} name="gear" /></a></td></tr>`; })}</tbody></table>
            ${all.more && html`<p class="more"><button onClick=${all.next}>Show more</button></p>`}</div>`}
    ${session.operator && html`<${OtherAccounts} account=${account} />`}
    ${used?.bytes >= 0 && rows?.length > 0 && html`<div class="foot"><span>${count(used.objects, 'file')}, ${sizeText(used.bytes)}${used.quota > 0 ? ` of ${sizeText(used.quota)} used` : ''}</span></div>`}</main>`;
}

function Side({ account, container, all }) {
  return html`<nav class="side" aria-label="Buckets"><h2><a href=${link({ account })}>Buckets${account !== who()?.account && ` of ${accountName(account)}`}</a></h2>
    <ul>${(all.rows ?? []).map(row => html`<li key=${row.name}>
      <a href=${link({ account, container: row.name })} aria-current=${row.name === container ? 'page' : undefined}><span>${shown(row.name)}</span><span>${sizeText(row.bytes)}</span></a></li>`)}</ul></nav>`;
}

export function Files({ place, session }) {
  const all = useContainers(place.account);
  const { account, container, folder, page } = place;
  useShortcuts();
  // Its settings may have deleted a container.
  const before = useRef(page);
  useLayoutEffect(() => {
    if (before.current === 'container' && !container) all.anew();
    before.current = page;
  }, [page]);
  // The container may be new.
  useEffect(() => { if (all.rows && !all.rows.some(row => row.name === container)) all.load(); }, [container]);
  // Only the first page, so that it never becomes shorter.
  const changed = () => { if (all.rows?.length <= PAGE) all.load(); };
  return html`<div class=${container ? 'files' : 'files root'}>${container && html`<${Side} account=${account} container=${container} all=${all} />`}
    ${!container ? html`<${Containers} account=${account} session=${session} all=${all} />`
      : page === 'container' ? html`<${Settings} key=${container} account=${account} container=${container} changed=${all.load} />`
        : page === 'past' ? html`<${Past} key=${container} place=${place} />`
          : html`<${Folder} key=${container + '/' + folder} place=${place} changed=${changed} />`}</div><${Dock} />`;
}
