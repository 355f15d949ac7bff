// @ts-check
// Users change their own password.
import { useState } from 'preact/hooks';
import { signIn } from '../api.js';
import { Change, note } from '../dialogs.js';
import { html } from '../html.js';
import { Field } from '../page/controls.js';
import { json } from '../page/json.js';
import { open } from '../page/open.js';
import { shown } from '../words.js';

/** @param {{close: Function, user: string}} props */
function ChangePassword({ close, user }) {
  const [old, setOld] = useState(''), [next, setNext] = useState(''), [again, setAgain] = useState('');
  const send = async () => {
    if (next !== again) throw new Error('The two new passwords differ.');
    await json('POST', 'password', { old, new: next });
    // This session has ended with the others. If no new one begins, the next request leads to the sign-in.
    await signIn(user, next).catch(() => {});
    return true;
  };
  return html`<${Change} title="Change your password" act="Change" close=${close} send=${send}>
    <input hidden readonly autocomplete="username" value=${user} />
    <${Field} label="Old password" type="password" autocomplete="current-password" value=${old} set=${setOld}
      required />
    <${Field} label="New password" type="password" autocomplete="new-password" value=${next} set=${setNext}
      required />
    <${Field} label="New password again" type="password" autocomplete="new-password" value=${again} set=${setAgain}
      required /><//>`;
}

/** @param {{session: import('./calls.js').Session}} props */
export function Password({ session: { user } }) {
  const change = async () => {
    if (await open(ChangePassword, { user })) note('Your password is changed.');
  };
  return html`<div class="say"><h1>Your password</h1>
      <p>This is the password of ${shown(user)}, for this console and for Swift’s API. A new one ends your other
        sessions and tokens. Access keys stay. If one has your name as its id and this password as its secret,
        it gets the new one.</p></div>
    <p><button type="button" class="main" onClick=${change}>Change password</button></p>`;
}
