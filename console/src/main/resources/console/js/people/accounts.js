// @ts-check
// What each account uses, the largest first.
import { accountName } from '../account.js';
import { allAccounts } from '../page/operations.js';
import { html } from '../html.js';
import { Loaded, useLoaded } from '../page/loaded.js';
import { Table } from '../page/table.js';
import { count, sizeText, when } from '../words.js';
import { accountsOf, linkTo, usersOf } from './directory.js';
import { Head, listed, useFound } from './parts.js';
import { Quotas, share } from './quotas.js';

/**
 * @typedef {{account: string, containers: number, objects: number, bytes: number, quota_bytes: number | null,
 *   quota_count: number | null}} Account
 * @typedef {{time: string, complete: boolean, count: number, objects: number, bytes: number,
 *   accounts: Account[]}} Report
 */

const COLUMNS = [['Account'], ['Buckets', 'num'], ['Current objects', 'num'], ['Size', 'num'], ['Quota']];

/** @param {Account | {account: string}} one */
const row = one => [html`<a href=${linkTo('accounts', one.account)}>${accountName(one.account)}</a>`, ...'bytes' in one
  ? [one.containers.toLocaleString(), one.objects.toLocaleString(), sizeText(one.bytes),
    listed([share(one.bytes, one.quota_bytes, 'Bytes'), share(one.objects, one.quota_count, 'Count')].filter(Boolean))]
  : ['–', '–', '–', '–']];

/** @param {import('./directory.js').Page} props */
function List({ me }) {
  const state = useLoaded(async () => {
    const [report, users] = await Promise.all([allAccounts(), usersOf('').catch(() => [])]);
    /** @type {Account[]} */
    const counted = report.accounts;
    // A quota can be set before the first container is made.
    const others = accountsOf(me, users).map(name => ({ account: me.account_prefix + name }))
      .filter(({ account }) => counted.every(one => one.account !== account));
    return { report, rows: [...counted, ...others] };
  });
  const { found, field, rest } = useFound('Find accounts', state.value?.rows ?? [], one => accountName(one.account));
  /** @param {{report: Report}} value */
  const page = ({ report }) => html`<p class="soft">${report.count
    ? `${count(report.count, 'account uses', 'accounts use')} ${sizeText(report.bytes)}, with earlier versions and open
      uploads.`
    : 'No account is in use yet.'} Counted ${when(new Date(report.time))}.
      ${report.count > report.accounts.length && ` Sizes are shown for the ${report.accounts.length} largest.`}</p>
    ${!report.complete && html`<p class="wrong">Some servers did not answer in time, so accounts may be missing.</p>`}
    <div class="controls">${field}</div>
    <${Table} label="Accounts" stacks columns=${COLUMNS} rows=${found.map(row)} />${rest}`;
  return html`<${Head} title="Accounts">Open an account for its quotas and its files.<//>
    <${Loaded} state=${state} what="accounts on all servers">${page}<//>`;
}

/** @param {import('./directory.js').Page} props */
export const Accounts = props => html`<${props.place.folder ? Quotas : List} ...${props} />`;
