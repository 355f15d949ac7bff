// @ts-check
// The page of access keys: one's own, or those of other users.
import { html } from '../html.js';
import { Menu } from '../page/menu.js';
import { link } from '../place.js';
import { shown } from '../words.js';
import { KeysOf } from './list.js';
import { Password } from './password.js';

/** @typedef {{place: import('../page/menu.js').Place, session: import('./calls.js').Session}} Props */

/** @type {(title: string, about: unknown, user: string) => unknown} */
const page = (title, about, user) =>
  html`<div class="say"><h1>${title}</h1><p>${about}</p></div><${KeysOf} user=${user} />`;

/** @param {Props} props */
const Own = ({ session }) => page('Your access keys', html`Programs <a href=${link({ page: 'connect' })}>connect</a>
  ${' to the S3 API with an access key. Give each its own, so that you can revoke it alone.'}`, session.user);

/** @param {Props} props */
function OfAccount({ session }) {
  const [account] = session.user.split(':');
  return page(`Access keys of the account ${shown(account)}`, 'Its owners manage the keys of all its users.', account);
}

const OfAll = () => page('Access keys of all accounts', 'Operators who may change the cluster manage them.', '');

/** @param {Props} props */
export function Keys({ place, session }) {
  /** @type {[string, string, Function][]} */
  const pages = [['', 'Your keys', Own]];
  if (session.owner || session.manages_cluster) pages.push(['account', 'This account', OfAccount]);
  if (session.manages_cluster) pages.push(['all', 'All accounts', OfAll]);
  if (!session.external) pages.push(['password', 'Your password', Password]);
  return html`<${Menu} key=${session.user} label="Access keys" place=${place} session=${session} pages=${pages} />`;
}
