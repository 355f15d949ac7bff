// The current place. It is in the URL after the #, so that Back, reload and bookmarks work.
import { useEffect, useState } from 'preact/hooks';
import { who } from './api.js';

// #/files/<container>/<folder>/?a=<account>&o=<object>, #/cluster/<page>/?p=<path>, #/past/<container>/<folder>/?t=<time>
export function read(hash = location.hash) {
  // Bookmarks may have users and accounts below "cluster".
  const [path, query = ''] = hash.replace(/^#\/?/, '').replace(/^cluster(?=\/(users|accounts)\b)/, 'users').split('?');
  const [page = '', container = '', ...folder] = path.split('/');
  const asked = new URLSearchParams(query);
  const plain = text => { try { return decodeURIComponent(text); } catch { return text; } };
  return {
    page: page || 'files',
    container: plain(container),
    folder: folder.map(plain).join('/'),
    // Nothing means that of the user, who may change.
    account: asked.get('a') ?? undefined,
    object: asked.get('o'),
    path: asked.get('p'),
    time: asked.get('t'),
  };
}

/** @type {(place: Partial<ReturnType<typeof read>>) => string} */
export function link({ page = 'files', account, container = '', folder = '', object, path, time }) {
  const query = new URLSearchParams();
  if (account && account !== who()?.account) query.set('a', account);
  if (object) query.set('o', object);
  if (path) query.set('p', path);
  if (time) query.set('t', time);
  const parts = [page, encodeURIComponent(container), ...folder.split('/').map(encodeURIComponent)].join('/');
  return '#/' + (container ? parts : page + '/') + (query.size ? '?' + query : '');
}

export const go = (place, replace) => {
  if (replace) { history.replaceState(null, '', link(place)); dispatchEvent(new HashChangeEvent('hashchange')); }
  else location.hash = link(place);
};

export function usePlace() {
  const [place, set] = useState(read);
  useEffect(() => {
    const moved = () => set(read());
    addEventListener('hashchange', moved);
    return () => removeEventListener('hashchange', moved);
  }, []);
  return place;
}
