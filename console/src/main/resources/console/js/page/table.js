// @ts-check
// Tables of plain rows. One without rows is left out.
import { html } from '../html.js';

/**
 * A column without a style breaks its lines to fit the page.
 * @param {{label: string, columns: [title: string, style?: string][], rows: unknown[][]}} props
 */
export const Table = ({ label, columns, rows }) => rows.length > 0 && html`<table class="plain" aria-label=${label}>
  <thead><tr>${columns.map(([title, style]) => html`<th class=${style}>${title}</th>`)}</tr></thead>
  <tbody>${rows.map(cells => html`<tr>
    ${cells.map((cell, at) => html`<td class=${columns[at][1] ?? 'name'}>${cell}</td>`)}</tr>`)}</tbody></table>`;

/** Breaks no lines, and scrolls sideways instead. @param {{label: string, heads: string[], rows: unknown[][]}} props */
export const WideTable = ({ label, heads, rows }) => rows.length > 0 && html`
  <div class="scroll" tabindex="0" role="region" aria-label=${label}>
    <${Table} label=${label} columns=${heads.map(head => [head, ''])} rows=${rows} /></div>`;
