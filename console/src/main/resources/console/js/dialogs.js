// What appears in front of the page: questions, and notes that disappear after some seconds.
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { onSession } from './api.js';
import { html, Icon } from './html.js';
import { useCopy } from './page/clipboard.js';

let asked = [], notes = [], last = 0;
const watchers = new Set();
const tell = () => watchers.forEach(watcher => watcher());

// Questions and notes are for one user: they may show a key, or delete something.
let user;
onSession(session => {
  if (session?.user === user) return;
  user = session?.user;
  notes.forEach(one => clearTimeout(one.timer));
  notes = [];
  asked.forEach(one => one.close());
  tell();
});

// Escape calls `close`; without that, only its buttons end it. A click beside it closes only one that is `light`: one in
// which nothing can be lost.
export function Dialog({ title, close, light, children, onSubmit }) {
  const box = useRef();
  // At once, so that no key goes elsewhere.
  useLayoutEffect(() => {
    const dialog = box.current;
    dialog.showModal();
    // The browser takes the first choice of a group, which would look chosen.
    if (document.activeElement.type === 'radio') document.activeElement.closest('fieldset')?.querySelector(':checked')?.focus();
    // This returns the focus to where it was.
    return () => dialog.close();
  }, []);
  const submit = event => { event.preventDefault(); onSubmit?.(event); };
  // Browsers close a dialog at the second Escape, whatever the page says.
  const reopen = ({ target }) => { if (target.isConnected && !target.open) target.showModal(); };
  return html`<dialog ref=${box} aria-labelledby="asked" onCancel=${event => { event.preventDefault(); close?.(); }}
    onClose=${reopen} onMouseDown=${event => light && event.target === box.current && close()}>
    <form onSubmit=${submit}><h2 id="asked">${title}</h2>${children}</form></dialog>`;
}

// Shows a question until it calls `close`. The promise then resolves to the argument of that call. Further questions wait
// until then.
export const question = Content => new Promise(resolve => {
  const one = { Content, id: ++last };
  one.close = answer => { asked = asked.filter(other => other !== one); tell(); resolve(answer); };
  asked = [...asked, one];
  tell();
});

// A note at the bottom. While it is visible, the user can press Undo. If it disappears without that, `then` runs.
export function note(text, { undo, then, seconds = 6 } = {}) {
  const one = { id: ++last, text, undo };
  const away = () => { clearTimeout(one.timer); notes = notes.filter(other => other !== one); tell(); };
  one.now = () => { away(); return then?.(); };
  one.timer = setTimeout(one.now, seconds * 1000);
  one.back = () => { away(); undo(); };
  notes = [...notes, one];
  tell();
}

// Carries out actions that still wait for Undo, so that they do not collide with the next action.
export const settle = () => Promise.all(notes.filter(one => one.undo).map(one => one.now()));

export function Toasts() {
  const [, draw] = useState(0), [first] = asked;
  // At once, so that no question is lost.
  useLayoutEffect(() => {
    const watcher = () => draw(n => n + 1);
    const key = event => {
      const last = notes.findLast(one => one.undo);
      if (event.key !== 'z' || !(event.ctrlKey || event.metaKey) || !last || event.target.matches(':read-write')) return;
      event.preventDefault();
      last.back();
    };
    watchers.add(watcher);
    addEventListener('keydown', key);
    return () => { watchers.delete(watcher); removeEventListener('keydown', key); };
  }, []);
  return html`<div class="notes" role="status">${notes.map(one => html`<p key=${one.id}>${one.text}
      ${one.undo && html`<button onClick=${one.back}>Undo</button>`}</p>`)}</div>
    ${first && html`<${first.Content} key=${first.id} close=${first.close} />`}`;
}

export function Name({ close, title, label, value = '', act, check = () => '', about, choose, refused }) {
  const [text, set] = useState(refused?.text ?? value);
  const field = useRef();
  useLayoutEffect(() => {
    field.current.focus();
    const from = text.lastIndexOf('/') + 1, dot = text.lastIndexOf('.');
    field.current.setSelectionRange(from, dot > from ? dot : text.length);
  }, []);
  const wrong = text && text !== value && check(text);
  return html`<${Dialog} title=${title} close=${close} onSubmit=${() => text && !wrong && close(text)}>
    <label>${label}<input ref=${field} value=${text} onInput=${event => set(event.target.value)} autocapitalize="off" spellcheck=${false} autocomplete="off" /></label>
    <p class=${wrong ? 'wrong' : ''} aria-live="polite">${wrong || (typeof about === 'function' ? about(text) : about)}</p>${choose}
    ${refused?.text === text && html`<p class="wrong" role="alert">${refused.why}</p>`}
    <div class="end"><button type="button" onClick=${() => close()}>Cancel</button><button class="main" disabled=${!text || wrong || text === value}>${act}</button></div></${Dialog}>`;
}

// Asks for a name, and does the work, which may have questions of its own. If it fails, the question is there again, with
// the reason and what was typed.
export async function withName(props, work, refused) {
  const asker = user, text = await question(({ close }) => html`<${Name} ...${props} close=${close} refused=${refused} />`);
  try {
    if (text) await work(text);
  } catch (fault) { if (user === asker) await withName(props, work, { text, why: fault.message }); }
}

// A question whose answer is sent to the server. It stays open until the server agrees, and cannot be cancelled while the
// server works: the change would be made all the same.
export function Change({ close, title, act, danger, send, children }) {
  const [wrong, setWrong] = useState(''), [busy, setBusy] = useState(false);
  const submit = async () => {
    if (busy) return;
    setBusy(true);
    setWrong('');
    try { close(await send() ?? {}); } catch (fault) { setWrong(fault.message); setBusy(false); }
  };
  return html`<${Dialog} title=${title} close=${() => busy || close()} onSubmit=${submit}>${children}<p class="wrong" role="alert">${wrong}</p>
    <div class="end"><button type="button" disabled=${busy} onClick=${() => close()}>Cancel</button><button class=${danger ? 'main danger' : 'main'} disabled=${busy}>${act}</button></div></${Dialog}>`;
}

export function CopyField({ text, label = 'Copy', name }) {
  const field = useRef(), [result, copy] = useCopy(text, () => field.current.select());
  return html`<div class="copy"><input ref=${field} readonly value=${text} aria-label=${name} onFocus=${event => event.target.select()} />
    <button type="button" class="main" onClick=${copy}><${Icon} name="copy" />${result || label}</button></div>`;
}
