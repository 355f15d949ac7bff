// Makes Preact's elements from HTML.
import { h } from 'preact';
import htm from 'htm';

export const html = htm.bind(h);

const PATHS = {
  folder: 'M2.5 5.2c0-.7.5-1.2 1.2-1.2h3.4l1.8 1.9h5.4c.7 0 1.2.5 1.2 1.2v6.2c0 .7-.5 1.2-1.2 1.2H3.7c-.7 0-1.2-.5-1.2-1.2z',
  file: 'M5 2.5h5.2L14 6.3v8.2c0 .6-.4 1-1 1H5c-.6 0-1-.4-1-1v-11c0-.6.4-1 1-1zM10 2.7v3.800h3.800',
  sound: 'M3 7.500v3M6 5v8M9 3v12M12 6v6M15 7.500v3',
  image: 'M3.500 3.500h11c.6 0 1 .4 1 1v9c0 .6-.4 1-1 1h-11c-.6 0-1-.4-1-1v-9c0-.6.4-1 1-1zM2.800 12.300l3.600-3.400 3 2.800 2.200-1.900 3.600 3.200M11.600 6.900h.01',
  table: 'M3.500 3.500h11c.6 0 1 .4 1 1v9c0 .6-.4 1-1 1h-11c-.6 0-1-.4-1-1v-9c0-.6.4-1 1-1zM2.500 7.200h13M2.500 10.800h13M7 7.200v7.200',
  zip: 'M5 2.500h8c.6 0 1 .4 1 1v11c0 .6-.4 1-1 1H5c-.6 0-1-.4-1-1v-11c0-.6.4-1 1-1zM9 2.800v1M9 5.600v1M9 8.400v1M7.800 11.200h2.400v1.800H7.800z',
  up: 'M9 12V3.200M5.500 6.500L9 3l3.500 3.500M3 12.500v1.800c0 .4.3.7.7.7h10.600c.4 0 .7-.3.7-.7v-1.800',
  down: 'M9 3v8.800M5.500 8.500L9 12l3.500-3.500M3 12.500v1.800c0 .4.3.7.7.7h10.600c.4 0 .7-.3.7-.7v-1.800',
  plus: 'M9 4v10M4 9h10',
  find: 'M8 13A5 5 0 108 3a5 5 0 000 10zM11.800 11.800L15 15',
  link: 'M7.500 10.500a3 3 0 004.300 0l2.400-2.400a3 3 0 00-4.300-4.300l-.9.9M10.500 7.500a3 3 0 00-4.300 0L3.800 9.900a3 3 0 004.300 4.300l.9-.9',
  bad: 'M9 2.500l6.500 6.500L9 15.500 2.500 9zM9 6v3.600M9 11.900h.01',
  warn: 'M9 3l6.500 11.500h-13zM9 7.500v3.200M9 12.700h.01',
  note: 'M9 15.500a6.500 6.500 0 100-13 6.500 6.500 0 000 13zM9 8.500v3.600M9 6h.01',
  copy: 'M6.500 6.500h7c.5 0 1 .5 1 1v7c0 .5-.5 1-1 1h-7c-.5 0-1-.5-1-1v-7c0-.5.5-1 1-1zM3.500 11.500v-8c0-.5.5-1 1-1h8',
  pause: 'M6.500 4v10M11.500 4v10',
  play: 'M6 4l8 5-8 5z',
  back: 'M11 4L6 9l5 5',
  gear: 'M3 5.500h7M13.500 5.500H15M3 12.500h1.500M8 12.500h7M11.800 7.200a1.700 1.700 0 100-3.400 1.700 1.700 0 000 3.400zM6.200 14.200a1.700 1.700 0 100-3.400 1.700 1.700 0 000 3.400z',
  close: 'M5 5l8 8M13 5l-8 8',
  rising: 'M9 13.500V5M5.500 8.200L9 4.700l3.500 3.500',
  falling: 'M9 4.500V13M5.500 9.800L9 13.300l3.500-3.500',
  clock: 'M9 15.500a6.500 6.500 0 1 0 0-13 6.500 6.500 0 0 0 0 13zM9 5.500V9l2.500 1.500',
  none: '',
  theme: 'M9 15.500a6.500 6.500 0 100-13 6.500 6.500 0 000 13zM9 2.500v13',
};

export const Icon = ({ name }) =>
  html`<svg class="i" viewBox="0 0 18 18" aria-hidden="true"><path d=${PATHS[name]} /></svg>`;

export const Bird = () => html`<svg class="bird" viewBox="0 0 32 32" aria-hidden="true"><path
  d="M1.500 7.200c6.200-.6 11 1.300 14.200 5.100 1.900-2.700 4.300-4 7.100-3.900 1.900.1 3.300 1 4.200 2.400l3.500 1.100-3.300 1.300c-.2 4.500-3 7.900-7.600 9.100L9.500 30.300l4-7.100-8.700 3.600 6.700-6.500C6.700 17.800 3.300 13.300 1.500 7.200z" /></svg>`;

// Derives the kind of a file from its name and content type.
export function kindOf(name, type = '') {
  if (name.endsWith('/')) return 'folder';
  if (/^image\//.test(type) || /\.(png|jpe?g|gif|webp|avif|svg)$/i.test(name)) return 'image';
  if (/^(audio|video)\//.test(type) || /\.(wav|flac|mp3|ogg|m4a|mp4|webm|mov)$/i.test(name)) return 'sound';
  if (/\.(csv|tsv|xlsx?|ods|parquet)$/i.test(name)) return 'table';
  if (/\.(zip|gz|zst|xz|bz2|7z|tar|tgz|jar)$/i.test(name)) return 'zip';
  return 'file';
}
