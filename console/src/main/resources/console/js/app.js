// The frame around all pages: the user, the tabs and the current place.
import { render } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { html, Bird } from './html.js';
import { arrive, onSession, signOut, who } from './api.js';
import { go, link, read, usePlace } from './place.js';
import { SignIn } from './sign-in.js';
import { Files } from './files.js';
import { Alarm } from './machines/alarm.js';
import { lazy } from './page/lazy.js';
import { mayLeave } from './page/leaving.js';
import { restoreTheme, Theme } from './page/theme.js';
import { uploads } from './uploads.js';
import { Change, question, settle, Toasts } from './dialogs.js';
import { shown } from './words.js';

// By the first part of the URL: the name of the tab, and its page.
const TABS = new Map([
  ['files', ['Files', Files]],
  ['keys', ['Access keys', lazy(async () => (await import('./keys/keys.js')).Keys, 'keys', 'policy')]],
  ['connect', ['Connect', lazy(async () => (await import('./keys/connect.js')).Connect, 'keys')]],
  ['users', ['Users', lazy(async () => (await import('./people/people.js')).People, 'people', 'policy')]],
  ['cluster', ['Cluster', lazy(async () => (await import('./cluster.js')).Cluster)]],
]);
const tabOf = place => (TABS.has(place.page) ? place.page : 'files');

const shows = (session, page) => ({ cluster: session.operator, users: session.operator || session.owner }[page] ?? true);

function Top({ place, session }) {
  const leave = async () => {
    if (!await mayLeave()) return;
    if (uploads.busy() && !confirm('Uploads are still running. They stop when you sign out.')) return;
    // Freeing the parts of uploads needs the session, but is no reason to keep it open for long.
    await Promise.all([settle(), Promise.race([uploads.stopAll(), new Promise(resolve => setTimeout(resolve, 4000))])]);
    try {
      await signOut();
    } catch (fault) {
      await question(({ close }) => html`<${Change} title="You are still signed in" act="Sign out again" close=${close} send=${signOut}>
        <p>Signing out has failed. ${fault.message}</p><p>Until it works, everybody who uses this browser has your rights.</p></${Change}>`);
      if (who()) return;
    }
    // The next user may not be allowed to see this place.
    go({}, true);
  };
  const tabs = [...TABS].filter(([page]) => shows(session, page)).map(([page, [name]]) =>
    html`<a href=${link({ page })} aria-current=${tabOf(place) === page ? 'page' : undefined}>${name}</a>`);
  return html`<header class="top"><a class="brand" href=${link({})} aria-label="Martlet, all buckets"><${Bird} /><span>Martlet</span></a>
    <nav aria-label="Main">${tabs}</nav>
    <div class="right">${session.operator && html`<${Alarm} />`}<span class="who" title=${session.user}>${shown(session.name)}</span><${Theme} /><button class="quiet" onClick=${leave}>Sign out</button></div></header>`;
}

function App() {
  const [session, set] = useState(who());
  const [looking, setLooking] = useState(true), [refusal, setRefusal] = useState('');
  const asked = usePlace();
  // Somebody else may have signed in where an operator was.
  const place = asked.page === 'cluster' && session && !session.operator ? read('') : asked;
  const [name, Page] = TABS.get(tabOf(place));
  useEffect(() => {
    const end = onSession((given, reason) => { set(given); setRefusal(reason); });
    arrive().catch(fault => setRefusal(fault.message)).finally(() => setLooking(false));
    return end;
  }, []);
  useEffect(() => {
    document.title = session ? `${(Page === Files && place.container) || name} – Martlet` : 'Sign in – Martlet';
  }, [session, place.page, place.container]);
  if (!session) return looking ? null : html`<${SignIn} key=${refusal} refusal=${refusal} />`;
  const account = place.account ?? session.account;
  return html`<${Top} place=${place} session=${session} />
    <${Page} key=${`${session.user} ${account}`} place=${{ ...place, account }} session=${session} />
    <${Toasts} />`;
}

restoreTheme();
render(html`<${App} />`, document.getElementById('app'));
