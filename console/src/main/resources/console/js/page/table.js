// @ts-check
// Tables of plain rows. One without rows is left out.
import { html } from '../html.js';

/**
 * A column without a style breaks its lines to fit the page. On a phone, a table that `stacks` shows each row as a
 * block, in which the cells stand below each other with their titles.
 * @param {{label: string, columns: [title: string, style?: string][], rows: unknown[][], stacks?: boolean}} props
 */
export const Table = ({ label, columns, rows, stacks }) => rows.length > 0 && html`
  <table class=${stacks ? 'plain stacks' : 'plain'} aria-label=${label}>
  <thead><tr>${columns.map(([title, style]) => html`<th class=${style}>${title}</th>`)}</tr></thead>
  <tbody>${rows.map(cells => html`<tr>${cells.map((cell, at) => html`
    <td class=${columns[at][1] ?? 'name'} data-title=${columns[at][0]}>${cell}</td>`)}</tr>`)}</tbody></table>`;

/** Breaks no lines, and scrolls sideways instead. @param {{label: string, heads: string[], rows: unknown[][]}} props */
export const WideTable = ({ label, heads, rows }) => rows.length > 0 && html`
  <div class="scroll" tabindex="0" role="region" aria-label=${label}>
    <${Table} label=${label} columns=${heads.map(head => [head, ''])} rows=${rows} /></div>`;
