// @ts-check
// The ways between users, groups, policies and accounts.
import { allAccounts } from '../page/operations.js';
import { html } from '../html.js';
import { useLoaded } from '../page/loaded.js';
import { go } from '../place.js';
import { shown } from '../words.js';
import { accountsOf, groupTitle, linkTo, seesAll, sorted, usersOf } from './directory.js';
import { Select } from './parts.js';

/** @param {string} login */
export const toUser = login => html`<a href=${linkTo('users', login)}>${shown(login)}</a>`;
/** @param {string} group @param {string} account */
export const toGroup = (group, account) =>
  html`<a href=${linkTo('groups', group, account)}>${groupTitle(group, account)}</a>`;
/** @param {string} name @param {string} account */
export const toPolicy = (name, account) => html`<a href=${linkTo('policies', name, account)}>${shown(name)}</a>`;

/** @type {WeakMap<object, string>} */
const lastChosen = new WeakMap();

/** An operator stays in an account from page to page. @param {import('./directory.js').Me} me @param {string} name */
export function stayIn(me, name) {
  if (seesAll(me)) lastChosen.set(me, name);
  return name;
}

/** @param {import('./directory.js').Page} page */
export const chosenAccount = ({ me, place }) => stayIn(me, place.path ?? lastChosen.get(me) ?? me.account);

/** @param {import('./directory.js').Page} props */
export function AccountChoice({ me, place }) {
  const prefix = me.account_prefix, account = chosenAccount({ me, place });
  const users = useLoaded(() => usersOf(''));
  // Projects of Keystone have neither users nor rules here.
  const used = useLoaded(async () => {
    /** @type {{accounts: {account: string}[]}} */
    const { accounts } = await allAccounts();
    return accounts.filter(one => one.account.startsWith(prefix)).map(one => one.account.slice(prefix.length));
  });
  const names = sorted([account, ...accountsOf(me, users.value ?? []), ...used.value ?? []]);
  /** @param {string} path */
  const choose = path => go({ page: place.page, container: place.container, path }, true);
  const isWhole = [users, used].every(one => one.value || one.fault);
  return html`<${Select} label="Account" value=${account} set=${choose}
    options=${(isWhole ? names : [account]).map(name => [name])} />`;
}
