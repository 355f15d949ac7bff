// @ts-check
// The choice of a program, and its lines to paste.
import { useState } from 'preact/hooks';
import { offers } from '../api.js';
import { html } from '../html.js';
import { Choice, Field } from '../page/controls.js';
import { Loaded, useLoaded } from '../page/loaded.js';
import { Terminal } from '../terminal.js';
import { bucketOf } from './limits.js';
import { S3_PROGRAMS, swiftLines } from './lines.js';

/** @import {NewKey, Session} from './calls.js' */

/**
 * The name for Swift's log-in. Users of OpenID Connect have none.
 * @param {Session} session
 */
async function loginOf({ user, external }) {
  if (!external) return user;
  /** @type {{providers: {name: string}[]}} */
  const { providers } = await offers();
  return providers.some(({ name }) => user.endsWith('@' + name)) ? '' : user.slice(user.indexOf(':') + 1);
}

/** @param {{session: Session, bucket: string, authority: string}} props */
function Swift({ session, ...facts }) {
  const state = useLoaded(() => loginOf(session), [session.user]);
  return html`<${Loaded} state=${state} what="your log-in">${(/** @type {string} */ login) => (login
    ? html`<p class="soft">Paste this into bash or zsh. It takes no access key, but asks for what you sign in with.</p>
      <${Terminal} lines=${swiftLines({ auth: session.endpoints.auth, login, ...facts })} />`
    : html`<p>The Swift API has no single sign-on. Use a program for S3.</p>`)}<//>`;
}

/** @param {{session: Session, made?: NewKey, withSwift?: boolean}} props */
export function Programs({ session, made, withSwift }) {
  const { s3: url = '', region = '', auth } = session.endpoints;
  const names = [...url ? Object.keys(S3_PROGRAMS) : [], ...withSwift ? ['swift'] : []];
  const [name, choose] = useState(names[0]);
  const [bucket, setBucket] = useState(bucketOf(made?.policy));
  const [authority, setAuthority] = useState('');
  if (!name) return html`<p class="wrong">Access keys are for the S3 API, which is turned off at this proxy.</p>`;
  const program = S3_PROGRAMS[name];
  const id = made?.access_key_id ?? 'YOUR_ACCESS_KEY_ID', secret = made?.secret_access_key ?? 'YOUR_SECRET_ACCESS_KEY';
  const isUnlimited = !made || (made.user === session.user && !made.policy);
  const createsBuckets = isUnlimited && (session.owner || session.manages_cluster);
  return html`<${Choice} label="Program" value=${name} set=${choose} options=${names.map(one => [one, one])} />
    <div>${program
      ? html`<p class="soft">${program.about}</p>
        <${Terminal} key=${name}
          lines=${program.lines({ url, region, id, secret, bucket, createsBuckets, authority })} />`
      : html`<${Swift} session=${session} bucket=${bucket} authority=${authority} />`}</div>
    <div class="keys-pair">
      <${Field} label="Bucket, if the key may not list them all" value=${bucket} set=${setBucket} />
      ${(program ? url : auth).startsWith('https:') && html`<${Field} value=${authority} set=${setAuthority}
        label="CA file, if the certificate is not publicly signed" placeholder="/full/path/of/ca.pem" />`}</div>`;
}
