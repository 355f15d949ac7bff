// @ts-check
// Leads a user who may not list a folder to the one below it that has the user's name.
import { list, pathOf, who } from '../api.js';
import { html, Icon } from '../html.js';
import { useLoaded } from '../page/loaded.js';
import { link } from '../place.js';
import { shown } from '../words.js';

/** @param {import('./model.js').Container & {folder: string}} place */
export function HomeFolder({ account, container, folder }) {
  const { user } = who(), name = user.slice(user.indexOf(':') + 1) + '/', own = folder + name;
  const { value } = useLoaded(() => list(pathOf(account, container), { prefix: own, delimiter: '/', limit: 1 }));
  return value && html`<a class="button main" href=${link({ account, container, folder: own })}>
    <${Icon} name="folder" />Open your folder ${shown(name)}</a>`;
}
