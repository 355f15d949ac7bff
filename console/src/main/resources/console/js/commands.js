// Actions on files, with their questions.
import { useEffect, useLayoutEffect, useState } from 'preact/hooks';
import { html } from './html.js';
import { ask, inWords, pathOf, Refusal, shareLink } from './api.js';
import { copy, copyFolder, each, move, moveAll, planMove } from './changes.js';
import { CopyField, Dialog, note, question, settle, withName } from './dialogs.js';
import { Dependents } from './file/segments.js';
import { useLoaded } from './page/loaded.js';
import { go } from './place.js';
import { count, lastPart, shown, when } from './words.js';

const show = (account, { container, name }) => go({ account, container, folder: name.slice(0, name.lastIndexOf('/') + 1), object: name.endsWith('/') ? undefined : name });

// `work` returns whether it has done anything.
function toAnother({ account, container, again }, row, { work, ...texts }) {
  const check = text => (/^[^/]+\/.*[^/]$/.test(text) ? '' : 'Enter a bucket, a slash and a name.');
  return withName({ ...texts, label: 'Bucket and name', value: container + '/' + row.name, check }, async name => {
    const slash = name.indexOf('/'), to = { container: name.slice(0, slash), name: name.slice(slash + 1) };
    await settle();
    if (!await work({ container, name: row.name }, to)) return;
    again();
    show(account, to);
  });
}

// The server may refuse the way back, for example into a public bucket. Its first files stand for a large folder.
async function offerUndo({ account, again }, from, moved) {
  const text = `Moved ${shown(lastPart(from.name))}.`;
  try {
    await each(moved.slice(0, 100), ([old, now]) => move(account, now, old, { 'X-Rename-Dry-Run': 'true' }), new AbortController().signal);
  } catch (fault) {
    return note(`${text} It cannot be moved back: ${fault.message}`, { seconds: 12 });
  }
  const undo = async () => {
    try {
      await moveAll(account, moved.map(pair => pair.toReversed()), () => {}, new AbortController().signal);
      again();
      show(account, from);
    } catch (fault) { note(`Not everything was moved back. ${fault.message}`, { seconds: 12 }); }
  };
  note(text, { undo, seconds: 8 });
}

// Copies without publishing anything, and again with it if that is needed and the user agrees.
async function askingToPublish(work) {
  try {
    await work(false);
    return true;
  } catch (fault) {
    if (fault.status !== 412) throw fault;
  }
  const agrees = await question(({ close }) => html`<${Dialog} title="The copy will be public" close=${() => close(false)} onSubmit=${() => close(true)}>
    <p>Under the new name, people can read what they cannot read now. A copy does not keep the ACL of its file.</p>
    <div class="end"><button type="button" onClick=${() => close(false)}>Cancel</button><button class="main danger">Copy and publish</button></div></${Dialog}>`);
  if (agrees) await work(true);
  return agrees;
}

export const renameRow = (context, row) => row.folder ? folderToAnother(context, row, true) : toAnother(context, row, {
  title: `Rename or move ${shown(lastPart(row.name))}`, act: 'Move', about: 'Folders that are not there are made.', choose: html`<${Dependents} place=${context} name=${row.name} />`,
  work: async (from, to) => { await move(context.account, from, to); await offerUndo(context, from, [[from, to]]); return true; },
});
export const copyRow = (context, row) => row.folder ? folderToAnother(context, row, false) : toAnother(context, row, {
  title: `Copy ${shown(lastPart(row.name))}`, act: 'Copy', about: html`The server copies it; nothing passes your computer.<${CopyExpiry} context=${context} name=${row.name} />`,
  work: (from, to) => askingToPublish(publishes => copy(context.account, from, to, { publishes })),
});

function CopyExpiry({ context: { account, container }, name }) {
  const { value: date, fault } = useLoaded(async () => Number((await ask('HEAD', pathOf(account, container, name))).headers.get('x-delete-at')));
  return date > 0 ? html` <b>The copy is deleted automatically ${when(new Date(date * 1000))}, like the file.</b>` : fault && ' If the file expires, so does the copy.';
}

function folderToAnother(context, row, moves) {
  const { container } = context, title = `${moves ? 'Rename or move' : 'Copy'} ${shown(lastPart(row.name))}`;
  const check = text => (!/^[^/]+\/./.test(text) ? 'Enter a bucket, a slash and a name.'
    : (text + '/').startsWith(container + '/' + row.name) ? 'A folder cannot go into itself. Choose another name.' : '');
  const value = container + '/' + row.name.slice(0, -1), about = `The server copies the files; nothing passes your computer.${moves ? '' : ' If a file expires, so does its copy.'}`;
  const choose = moves && html`<${Dependents} place=${context} name=${row.name} />`;
  return withName({ title, label: 'Bucket and name', value, act: moves ? 'Move' : 'Copy', about, check, choose }, name => transferFolder(context, row, moves, title, name));
}

// Copies or moves a folder file by file, and shows how far it is.
async function transferFolder(context, row, moves, title, name) {
  const { account, container, again } = context;
  const slash = name.indexOf('/'), from = { container, name: row.name }, to = { container: name.slice(0, slash), name: name.slice(slash + 1).replace(/\/*$/, '/') };
  const run = async (done, work, failed) => {
    const { fault, result } = await question(({ close }) => html`<${Transfer} close=${close} title=${title} done=${done} work=${work} />`)
      ?? { fault: new DOMException('The session has ended.', 'AbortError') };
    if (fault) throw fault instanceof Refusal ? new Refusal(fault.status, `${failed} ${fault.message}`) : fault;
    return result;
  };
  await settle();
  try {
    if (moves) {
      const plan = await run('checked', (progress, signal) => planMove(account, from, to, progress, signal), 'Nothing was moved.');
      await run('moved', (progress, signal) => moveAll(account, plan, progress, signal), 'Not everything was moved.');
      await offerUndo(context, from, plan);
    } else if (!await askingToPublish(publishes => run('copied', (progress, signal) => copyFolder(account, from, to, publishes, progress, signal), 'Not everything was copied.'))) return;
    show(account, to);
  } catch (fault) {
    if (fault.name !== 'AbortError') throw fault;
  } finally {
    again();
  }
}

// Shows how far the work is. The answer has its `result` or its `fault`.
function Transfer({ close, title, done, work }) {
  const [files, setFiles] = useState(0), [stop] = useState(() => new AbortController());
  // The cleanup of useEffect would stop the work only after the next paint.
  useLayoutEffect(() => { work(setFiles, stop.signal).then(result => close({ result }), fault => close({ fault })); return () => stop.abort(); }, []);
  return html`<${Dialog} title=${title} close=${() => stop.abort()}><p aria-live="polite">${count(files, 'file')} ${done}</p>
    <div class="end"><button type="button" onClick=${() => stop.abort()}>Stop</button></div></${Dialog}>`;
}

const SPANS = [['1 hour', 3600], ['1 day', 86_400], ['7 days', 604_800], ['30 days', 2_592_000]];

export function Share({ close, context: { account, container }, name }) {
  const [span, setSpan] = useState(86_400), [inside, setInside] = useState(false), [link, setLink] = useState(null), [wrong, setWrong] = useState(''), [round, setRound] = useState(0);
  useEffect(() => {
    let current = true;
    setWrong('');
    setLink(null);
    const until = Math.floor(Date.now() / 1000) + span;
    shareLink(pathOf(account, container, name), until, inside)
      .then(({ url }) => current && setLink({ url, until }), fault => current && setWrong(fault.message));
    return () => { current = false; };
  }, [span, inside, round]);
  const choice = (group, text, on, pick) => html`<label><input type="radio" name=${group} checked=${on} onChange=${pick} />${text}</label>`;
  return html`<${Dialog} title=${`Share ${shown(lastPart(name))}`} close=${close}>
    <fieldset><legend>The link works for</legend><div class="choice">${SPANS.map(([text, seconds]) => choice('span', text, span === seconds, () => setSpan(seconds)))}</div></fieldset>
    <fieldset><legend>Who opens it</legend><div class="choice">${choice('how', 'saves the file', !inside, () => setInside(false))}${choice('how', 'sees it in the browser', inside, () => setInside(true))}</div></fieldset>
    ${wrong ? html`<p class="wrong" role="alert">${wrong} <button type="button" class="text" onClick=${() => setRound(round + 1)}>Try again</button></p>` : link && html`<${CopyField} text=${link.url} label="Copy link" name="Link" />
      <p>Whoever has this link can read the file until <b>${when(new Date(link.until * 1000))}</b>. It ends earlier if you change your password or lose your access. You can end all links of the bucket under Settings.</p>`}
    <div class="end"><button type="button" onClick=${() => close()}>Done</button></div></${Dialog}>`;
}

export const aboutVersions = fault => (fault.message === inWords(403) ? 'Earlier versions are for the owners of the account, and for users whom a bucket policy lets in.' : fault.message);
