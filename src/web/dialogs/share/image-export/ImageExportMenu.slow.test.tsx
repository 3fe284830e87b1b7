// @vitest-environment happy-dom
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import {
  renderWithSession,
  stepTimes,
} from '../../../../testing/web/services/renderPage.testkit.tsx';
import { LogPanel } from '../../../panels/log/LogPanel.tsx';
import { TimelinePanel } from '../../../panels/timeline/TimelinePanel.tsx';
import { ImageExportMenu } from './ImageExportMenu.tsx';

const HOSTILE = '"><script>alert(1)</script><image href="https://elsewhere.invalid/"/>';

const SCRIPT = [
  { start: { peer: 'S1', seq: 0, value: HOSTILE } },
  { deliver: { from: 'S1', to: 'S2', kind: 'prepare' } },
  { deliver: { from: 'S2', to: 'S1', kind: 'promise' } },
  { deliver: { from: 'S1', to: 'S2', kind: 'accept' } },
];

const ELEMENTS =
  'svg title desc style defs pattern g rect path line circle text polyline polygon'.split(' ');

/** The downloaded files. */
let saved: { name: string; blob: Blob }[] = [];

beforeEach(() => {
  saved = [];
  let last: Blob | null = null;
  vi.spyOn(URL, 'createObjectURL').mockImplementation((blob) => {
    last = blob as Blob;
    return 'blob:test';
  });
  vi.spyOn(HTMLAnchorElement.prototype, 'click').mockImplementation(function (
    this: HTMLAnchorElement,
  ) {
    if (last) saved.push({ name: this.download, blob: last });
  });
  // There is no layout here, so give every element the same visible box.
  vi.spyOn(Element.prototype, 'getBoundingClientRect').mockImplementation(
    () => new DOMRect(0, 0, 540, 240),
  );
  vi.spyOn(Range.prototype, 'getClientRects').mockImplementation(
    () => [new DOMRect(0, 0, 7, 14)] as unknown as DOMRectList,
  );
  const style = document.createElement('style');
  style.textContent = '* { fill: rgb(1, 2, 3); color: rgb(1, 2, 3) }';
  document.head.replaceChildren(style);
});
afterEach(() => void vi.restoreAllMocks());

async function take(page: HTMLElement, act: (does: () => void) => Promise<void>, name: string) {
  const select = page.querySelector('select');
  await act(() => {
    [select.value] = name.split(' as ');
    select.dispatchEvent(new Event('change', { bubbles: true }));
  });
  const button = page.querySelector<HTMLElement>(`button[aria-label="${name}"]`);
  await act(() => button?.click());
  const statusText = () =>
    page.querySelector('[aria-label="Picture"] [role="status"]')?.textContent;
  await vi.waitFor(async () => {
    await act(() => {});
    expect(statusText()).not.toBe('Drawing…');
  }, 60_000);
  return statusText();
}

describe('image export', () => {
  test.each(['Timeline', 'Log'])('%s: a vector file in which text stays text', async (panel) => {
    const view = (
      <>
        <TimelinePanel />
        <LogPanel />
        <ImageExportMenu />
      </>
    );
    const { session, page, act } = await renderWithSession(view, {}, SCRIPT);
    await act(() => stepTimes(session, 4));
    expect(await take(page, act, `${panel} as SVG`)).toBe('Saved.');
    expect(saved.map(({ name }) => name)).toEqual([
      `paxoscope-${panel.toLowerCase()}-a-test-step-004.svg`,
    ]);
    const text = (await saved[0]?.blob.text()) ?? '';
    const picture = new DOMParser().parseFromString(text, 'application/xml');
    const elements = [...picture.querySelectorAll('*')];
    expect(elements.length).toBeGreaterThan(20);
    expect(elements.filter(({ localName }) => !ELEMENTS.includes(localName))).toEqual([]);
    const attributes = elements.flatMap((element) => element.getAttributeNames());
    expect(
      attributes.filter((name) => /^(on|aria|xlink|href|class|style|src|tabindex)/.test(name)),
    ).toEqual([]);
    expect(text).toContain('<title>A test</title>');
    expect(text).toContain('One Paxos per instance · t = 0\u00a0ms · event 4');
    expect(text).toContain('&lt;script&gt;');
    expect(text).not.toContain('<script');
  });

  test('explains what to do if the panel is not on the page', async () => {
    const { page, act } = await renderWithSession(<ImageExportMenu />, {}, SCRIPT);
    expect(await take(page, act, 'Log as PNG')).toBe('The Log is hidden. Show it, then try again.');
    expect(saved).toEqual([]);
  });
});
