// @ts-check
// The page with all settings of a container, those of the Swift API and those of the S3 API.
import { useRef } from 'preact/hooks';
import { accountName } from '../account.js';
import { forbidden, who } from '../api.js';
import { note } from '../dialogs.js';
import { Contents } from '../file/contents.js';
import { useFocus } from '../focus.js';
import { html, Icon } from '../html.js';
import { confirmed } from '../page/confirm.js';
import { useLeavingQuestion } from '../page/leaving.js';
import { Loaded, useLoaded } from '../page/loaded.js';
import { BucketRights, ownsAccount, rightsIn } from '../page/rights.js';
import { RulesNotice } from '../past/rules.js';
import { link } from '../place.js';
import { count, shown, sizeText } from '../words.js';
import { acl, ownership, publicAccessBlock } from './acl.js';
import { cors } from './cors.js';
import { encryption } from './encryption.js';
import { events } from './events.js';
import { Access, nullIfForbidden, summaryOf } from './grantees.js';
import { inventory } from './inventory.js';
import { lifecycle } from './lifecycle.js';
import { policy } from './policy.js';
import { quota } from './quota.js';
import { replication } from './replication.js';
import { Section } from './section.js';
import { storage } from './storage.js';
import { head, post } from './stored.js';
import { metadata, tags } from './tags.js';
import { objectLock, versioning } from './versioning.js';
import { website } from './website.js';

/** @import { Bucket } from './stored.js' */

const GROUPS = [
  { title: 'Access', settings: [acl, policy, publicAccessBlock, ownership] },
  {
    title: 'Keeping and removing',
    settings: [storage, encryption, versioning, objectLock, lifecycle, replication, quota],
  },
  { title: 'Browsers and other programs', settings: [website, cors, events, inventory] },
  { title: 'Labels', settings: [tags, metadata] },
];

/** @param {Headers} headers */
const usage = headers => [
  count(Number(headers.get('x-container-object-count')), 'file'),
  sizeText(Number(headers.get('x-container-bytes-used'))),
  `storage policy ${headers.get('x-storage-policy')}`,
].join(', ');

/** @type {(bucket: Bucket) => import('../page/rights.js').May} */
const rightsOf = ({ account, headers }) => (headers ? rightsIn(headers) : () => ownsAccount(account));

/** @param {{bucket: Bucket}} props */
function SharedLinks({ bucket }) {
  const end = async () => {
    const isEnded = await confirmed({
      title: `End all links to ${shown(bucket.bucket)}`,
      text: 'Every link that was shared here stops working, and so does all else that is signed with the bucket’s '
        + 'first TempURL key. This cannot be undone. S3’s presigned URLs go on working.',
      act: 'End all links',
      async send() {
        // Swift's API ignores the header of an owner who is under a Deny. The summary takes the same right.
        if (!await summaryOf(bucket).catch(nullIfForbidden)) throw forbidden('end these links');
        await post(bucket, { 'X-Remove-Container-Meta-Temp-URL-Key': 'x' });
      },
    });
    if (isEnded) note('All links to files in this bucket have ended.');
  };
  return html`<section class="file-contents"><div><h2>Shared links</h2>
    <p class="soft">Ends every link (temporary URL) that was shared for a file in this bucket.</p></div>
    <button type="button" onClick=${end}>End all links</button></section>`;
}

/** @param {{account: string, container: string, changed: () => unknown}} props */
export function Settings({ account, container, changed }) {
  const state = useLoaded(() => head({ account, bucket: container }), [account, container]);
  const name = account === who()?.account ? container : `${accountName(account)}/${container}`;
  const back = useRef(null);
  useFocus(() => (state.value ? null : back.current));
  useLeavingQuestion();
  /** @param {Bucket} bucket */
  const page = bucket => html`<${BucketRights.Provider} value=${rightsOf(bucket)}>
    ${!rightsOf(bucket)('own') && html`<p>You do not own this account, so you see only the settings that you may read.
      </p>`}
    ${bucket.headers && html`<p class="soft">${usage(bucket.headers)}</p>`}
    ${bucket.headers?.has('x-versions-enabled') && html`<${RulesNotice} bucket=${bucket} />`}
    <${Access} bucket=${bucket} />
    ${GROUPS.map(({ title, settings }) => html`<div class="group"><h2>${title}</h2>
      ${settings.map(setting => html`<${Section} setting=${setting} bucket=${bucket} changed=${state.reload} />`)}
    </div>`)}
    <div class="removals" key=${bucket.headers ? 'open' : 'denied'}>
      ${bucket.headers?.has('x-container-readers') && html`<${SharedLinks} bucket=${bucket} />`}
      <${Contents} account=${account} container=${container} changed=${() => { state.reload(); return changed(); }} />
    </div><//>`;
  return html`<main class="sheet settings bucket"><div class="headline"><h1>Settings of ${shown(name)}</h1>
    <a class="button" ref=${back} href=${link({ account, container })}><${Icon} name="back" />Files</a></div>
    <${Loaded} state=${state} what="the settings">${page}<//></main>`;
}
