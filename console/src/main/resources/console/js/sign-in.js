// Asks for user and password, and offers single sign-on. A cluster for tests also offers its well-known users.
import { useEffect, useRef, useState } from 'preact/hooks';
import { html, Bird } from './html.js';
import { offers, signIn, signOn } from './api.js';

export function SignIn({ refusal }) {
  const [{ samples = [], providers = [], directory }, offer] = useState({}), [asked, setAsked] = useState(false);
  const [wrong, setWrong] = useState(''), [refused, setRefused] = useState(refusal);
  const [busy, setBusy] = useState(false);
  const [seen, see] = useState(false);
  const user = useRef(), key = useRef(), first = useRef();
  useEffect(() => {
    offers().then(offer, fault => setWrong(fault.message)).finally(() => setAsked(true));
  }, []);
  // Somebody may type already: then the focus stays.
  useEffect(() => { if (asked && document.activeElement === document.body) (first.current ?? user.current).focus(); }, [asked]);
  const enter = async (name, secret) => {
    setBusy(true);
    setWrong('');
    setRefused('');
    try {
      await signIn(name, secret);
    } catch (fault) {
      setWrong(fault.message);
      setBusy(false);
      if (fault.status === 401) key.current.select();
    }
  };
  const leave = provider => {
    setRefused('');
    signOn(provider).catch(fault => setRefused(fault.message));
  };
  const main = providers[0] ?? samples[0];
  const submit = event => {
    event.preventDefault();
    enter(user.current.value, key.current.value);
  };
  return html`<main class="door"><form onSubmit=${submit}>
    <h1><${Bird} />Martlet</h1>
    ${providers.length > 0 && html`<section class="providers">${providers.map(one => html`<button type="button" ref=${one === main ? first : null}
      class=${one === main ? 'main' : ''} disabled=${busy} onClick=${() => leave(one.name)}>Sign in with ${one.label}</button>`)}
      <p class="wrong" role="alert">${refused}</p></section>`}
    ${samples.length > 0 && html`<section class="samples"><h2>Try it</h2>
      <p>This cluster has sample users whose passwords are publicly known.</p>
      ${samples.map(one => html`<button type="button" ref=${one === main ? first : null} class=${one === main ? 'main' : ''} disabled=${busy} onClick=${() => enter(one.user, one.key)}>
        Open as ${one.user}<span>${one.about}</span></button>`)}</section>`}
    <label>User<input ref=${user} name="user" autocomplete="username" autocapitalize="off" spellcheck=${false} placeholder=${directory ? 'your name, account:user or access key' : 'name, account:user or access key'} required /></label>
    <label>Password<span class="with"><input ref=${key} name="key" type=${seen ? 'text' : 'password'} autocomplete="current-password" placeholder="password or secret key" required />
      <button type="button" class="quiet" onClick=${() => see(!seen)}>${seen ? 'Hide' : 'Show'}</button></span></label>
    <p class="wrong" role="alert">${wrong || (asked && !providers.length && refused) || null}</p>
    <button class=${main ? '' : 'main'} disabled=${busy}>${busy ? 'Signing in' : 'Sign in'}</button>
  </form></main>`;
}
