// @ts-check
// Leads operators from the buckets of one account to those of the others.
import { accountName } from '../account.js';
import { someAccounts } from '../page/operations.js';
import { html } from '../html.js';
import { useLoaded } from '../page/loaded.js';
import { link } from '../place.js';
import { count } from '../words.js';

const SHOWN = 8;

/** @param {{account: string}} props the one that is open */
export function OtherAccounts({ account }) {
  /** @type {import('../people/accounts.js').Report | undefined} */
  const report = useLoaded(someAccounts).value;
  const others = report?.accounts.filter(one => one.account !== account && one.containers > 0) ?? [];
  const hasMore = others.length > SHOWN || report?.complete === false;
  return (others.length > 0 || hasMore) && html`<nav class="others" aria-label="Other accounts">
    <h2>Other accounts</h2><ul>
    ${others.slice(0, SHOWN).map(one => html`<li key=${one.account}><a class="button"
      href=${link({ account: one.account })}>${accountName(one.account)}
      <small>${count(one.containers, 'bucket')}</small></a></li>`)}
    ${hasMore && html`<li><a class="button quiet"
      href=${link({ page: 'users', container: 'accounts' })}>All accounts</a></li>`}</ul></nav>`;
}
