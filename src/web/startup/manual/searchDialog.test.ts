// @vitest-environment happy-dom

import { expect, onTestFinished, test, vi } from 'vitest';
import { startSearchDialog } from './searchDialog.ts';
import type { Section } from './types.ts';

const SECTIONS: readonly Section[] = [
  { href: '#pen', page: 'Presenting', heading: 'The pen', passages: [{ text: 'It draws.' }] },
];

/** Starts the dialog with this way to download its index, and returns its field. */
function start(download: () => Promise<Response>): HTMLInputElement {
  vi.stubGlobal('fetch', download);
  onTestFinished(() => void vi.unstubAllGlobals());
  location.hash = '';
  const dialog = Object.assign(document.createElement('dialog'), { id: 'searchDialog' });
  const list = Object.assign(document.createElement('div'), { id: 'searchResults' });
  const [field, status] = [document.createElement('input'), document.createElement('p')];
  status.setAttribute('role', 'status');
  dialog.append(field, status, list);
  document.body.replaceChildren(dialog);
  startSearchDialog('search.json');
  field.value = 'pen';
  field.dispatchEvent(new Event('input'));
  return field;
}

const pressEnter = (field: HTMLInputElement): boolean =>
  field.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true }));

test('Enter opens the first result if it is pressed while the index is loading', async () => {
  pressEnter(start(async () => Response.json(SECTIONS)));
  await vi.waitFor(() => expect(location.hash).toBe('#pen'));
});

test('Enter tries again after a failed download', async () => {
  const download = vi.fn(async () => Response.json(SECTIONS));
  const field = start(download.mockRejectedValueOnce(new TypeError('Failed to fetch')));
  await vi.waitFor(() => expect(document.body.textContent).toContain('try again'));
  pressEnter(field);
  await vi.waitFor(() => expect(document.body.textContent).toContain('1 result'));
});
