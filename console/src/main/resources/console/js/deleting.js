// Deletes files and folders: after some seconds in which Undo is possible, in seven days, or at once.
import { useEffect, useLayoutEffect, useState } from 'preact/hooks';
import { html } from './html.js';
import { ask, pathOf } from './api.js';
import { below, remove, removeNames, setDates } from './changes.js';
import { Dialog, note, question } from './dialogs.js';
import { hold } from './file/pending.js';
import { isForSegments, useDependents } from './file/segments.js';
import { count, lastPart, shown, sizeText, when } from './words.js';

const FEW = 100;
const WEEK = 7 * 86_400;

// Files disappear from the page at once, but are deleted only when Undo is no longer possible. For folders and many
// files, the user chooses when.
export async function deleteRows(context, rows) {
  const { account, container, deselect } = context;
  if (rows.some(row => row.folder) || rows.length > FEW || isForSegments(container)) return deleteLater(context, rows);
  const release = hold(context, rows.map(row => row.name));
  deselect();
  const text = rows.length === 1 ? `Deleted ${shown(lastPart(rows[0].name))}.` : `Deleted ${count(rows.length, 'file')}.`;
  const then = async () => {
    try {
      for (const row of rows) await remove(account, container, row);
    } catch (fault) {
      note(`${rows.length === 1 ? 'The file was not' : 'Not everything was'} deleted. ${fault.message}`, { seconds: 12 });
    }
    release();
  };
  return note(text, { undo: release, then, seconds: 8 });
}

export async function deleteLater(context, rows) {
  const { account, container, again } = context;
  const names = rows.length === 1 ? shown(lastPart(rows[0].name)) : count(rows.length, 'item');
  const choice = await question(({ close }) => html`<${When} close=${close} context=${context} rows=${rows} title=${`Delete ${names}`} />`);
  if (!choice) return;
  // Does the work for each page of names.
  const run = async (title, work) => {
    const all = async (progress, signal) => {
      let done = 0;
      for await (const some of files(context, rows, signal)) {
        await work(some, n => progress(done + n), signal);
        done += some.length;
      }
    };
    const whole = await question(({ close }) => html`<${Running} close=${close} title=${title} total=${choice.objects} work=${all} />`);
    again();
    return whole;
  };
  const dated = (title, choose) => run(title, (some, progress, signal) => setDates(account, container, some, choose, progress, signal));
  if (choice.how === 'now') await run(`Deleting ${names}`, (some, progress, signal) => removeNames(account, container, some.map(row => row.name), progress, signal));
  else if (choice.how === 'never') await dated(`Keeping ${names}`, () => 0);
  else {
    // Goes by the server's clock, which also decides when the files are deleted.
    const { headers } = await ask('HEAD', pathOf(account, container));
    const date = Math.floor(new Date(headers.get('date') ?? Date.now()) / 1000) + WEEK, before = new Map();
    // A file that would be deleted earlier keeps its date.
    const whole = await dated(`Deleting ${names} in 7 days`, (old, name) => {
      if (old && old <= date) return old;
      if (old) before.set(name, old);
      return date;
    });
    const undo = () => dated(`Keeping ${names}`, (now, name) => (now === date ? before.get(name) ?? 0 : now));
    note(`${whole ? `${count(choice.objects, 'file')} will be` : 'Stopped. Some files will be'} deleted on ${when(new Date(date * 1000))}.`, { undo, seconds: 12 });
  }
}

// The chosen files and those in the chosen folders, page by page.
async function* files({ account, container }, rows, signal) {
  const single = rows.filter(row => !row.folder);
  if (single.length) yield single;
  for (const row of rows) if (row.folder) yield* below(account, container, row.name, signal);
}

const HOW = {
  week: ['In 7 days', 'Delete in 7 days', 'You can use the files until then. To keep them after all, open this question again and choose Never.'],
  now: ['Now', 'Delete for good', 'The files will be gone for good.'],
  never: ['Never', 'Keep them', 'The files lose their dates, and stay unless a lifecycle rule of the bucket deletes them.'],
};

function When({ close, context, rows, title }) {
  const [found, setFound] = useState({ objects: 0, bytes: 0, done: false });
  const [how, choose] = useState('week'), [typed, type] = useState(''), [wrong, setWrong] = useState('');
  useEffect(() => {
    const stop = new AbortController();
    (async () => {
      let objects = 0, bytes = 0;
      for await (const some of files(context, rows, stop.signal)) {
        objects += some.length;
        bytes += some.reduce((sum, row) => sum + row.bytes, 0);
        setFound({ objects, bytes, done: false });
      }
      setFound({ objects, bytes, done: true });
    })().catch(fault => fault.name === 'AbortError' || setWrong(fault.message));
    return () => stop.abort();
  }, []);
  const dependents = useDependents(context, rows.map(row => row.name));
  const sure = String(found.objects), ready = found.done && dependents.isKnown && (how !== 'now' || typed === sure), [, act, about] = HOW[how];
  return html`<${Dialog} title=${title} close=${() => close()} onSubmit=${() => ready && close({ how, objects: found.objects })}>
    <p><b>${count(found.objects, 'file')}, ${sizeText(found.bytes)}</b>${found.done ? '' : ', still counting'}</p>
    <fieldset><legend>When</legend><div class="choice">${Object.entries(HOW).map(([value, [text]]) => html`
      <label><input type="radio" name="when" checked=${how === value} onChange=${() => choose(value)} />${text}</label>`)}</div></fieldset>
    <p aria-live="polite">${about}</p>${how !== 'never' && dependents.warning}
    ${how === 'now' && html`<label>To confirm, type the number of files: ${sure}<input value=${typed} onInput=${event => type(event.target.value)} inputmode="numeric" autocomplete="off" /></label>`}
    <p class="wrong" role="alert">${wrong}</p>
    <div class="end"><button type="button" onClick=${() => close()}>Cancel</button>
      <button class=${how === 'never' ? 'main' : 'main danger'} disabled=${!ready}>${act}</button></div></${Dialog}>`;
}

// Shows how far the work is. The answer is true if it was finished.
function Running({ close, title, total, work }) {
  const [done, setDone] = useState(0), [wrong, setWrong] = useState(''), [stop] = useState(() => new AbortController());
  const start = () => {
    setWrong('');
    work(setDone, stop.signal).then(() => close(true), fault => fault.name === 'AbortError' || setWrong(fault.message));
  };
  // The cleanup of useEffect would stop the work only after the next paint.
  useLayoutEffect(() => { start(); return () => stop.abort(); }, []);
  return html`<${Dialog} title=${title} close=${() => close(false)}>
    <progress max=${total} value=${done} aria-label=${title}></progress><p>${done.toLocaleString()} of ${count(total, 'file')}</p>
    <p class="wrong" role="alert">${wrong}</p>
    <div class="end"><button type="button" onClick=${() => close(false)}>${wrong ? 'Close' : 'Stop'}</button>
      ${wrong && html`<button type="button" class="main" onClick=${start}>Try again</button>`}</div></${Dialog}>`;
}
