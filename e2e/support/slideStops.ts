/** What a deck shows between two presses of Next. */
export interface SlideStop {
  /** The slide's number, and the start of its caption or question. */
  readonly name: string;
  /** The picture's arrows and words. */
  readonly drawn: readonly string[];
  /** The parts whose content does not fit, also with each verdict that a question can get. */
  readonly cutOff: readonly string[];
  /** The picture's font sizes, in px. */
  readonly textSizes: readonly number[];
  readonly captionSize: number;
}

/** Presses Next up to the recap. It runs in the page, so it must be self-contained. */
export async function walkDeck(): Promise<SlideStop[]> {
  /** With less room these take other words, and not just fewer, so each counts as one label. */
  const REWORDED =
    '.log-footer > p, .cluster-note[data-kind="quorum"], .cluster-line:has(.cluster-dots)';
  const all = (selector: string) => [...document.querySelectorAll<HTMLElement>(selector)];
  const has = (selector: string) => all(selector).length > 0;
  const sizeOf = (element: Element) => Number.parseFloat(getComputedStyle(element).fontSize);
  const getPosition = () => all('.slide-dots')[0].ariaLabel;

  /** Figures and exercises are downloaded, and some diagrams are laid out a frame after they are measured. */
  async function settle(): Promise<void> {
    while (!has('main > *')) await new Promise(requestAnimationFrame);
    await document.fonts.ready;
    await new Promise(requestAnimationFrame);
    await new Promise(requestAnimationFrame);
  }

  async function press(key: string): Promise<void> {
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
    await new Promise(requestAnimationFrame);
    await settle();
  }

  function isDrawn(element: Element): boolean {
    const isVisible = element.checkVisibility({ visibilityProperty: true, opacityProperty: true });
    return isVisible && !element.closest('.visually-hidden');
  }

  function listTexts(): Text[] {
    return all(':is(.slide-figure, .fixed-figure) *')
      .flatMap((element) => [...element.childNodes])
      .filter((node) => node instanceof Text)
      .filter((node) => node.data.trim() && isDrawn(node.parentElement));
  }

  function findCutOff(): string[] {
    const scrolled = all(
      '.slide-strip, .lesson-sidebar, .presentation-text, .slide-heading, .exercise-body',
    ).filter(
      (part) =>
        part.scrollHeight > part.clientHeight + 1 || part.scrollWidth > part.clientWidth + 1,
    );
    const protruding = all('.slide-strip > *').filter(
      (part) =>
        part.getBoundingClientRect().top < part.parentElement.getBoundingClientRect().top - 1,
    );
    return [...scrolled, ...protruding].map(
      (part) => `${part.className}: ${part.textContent.slice(0, 40)}`,
    );
  }

  async function look(): Promise<SlideStop> {
    const [caption] = all('.presentation-caption, .text-slide > h2');
    const texts = listTexts();
    const arrows = all('main :is([data-arrow], [data-label])')
      .filter(isDrawn)
      .map(({ dataset }) => `message ${dataset.arrow ?? dataset.label}`);
    const reworded = all(REWORDED)
      .filter(isDrawn)
      .map(({ dataset }) => `label ${dataset.note ?? dataset.kind}`);
    const words = texts
      .filter((text) => !text.parentElement.closest(REWORDED))
      // Without room under the rows, one label joins their Mins: "Min 1 or 4".
      .flatMap(({ data }) => data.replace(/(\d) or (?=\d)/g, '$1 ').match(/[^\s,:·]+/g) ?? []);
    return {
      name: `${getPosition()} (${caption.textContent.slice(0, 20)})`,
      drawn: [...new Set(arrows), ...reworded, ...words],
      textSizes: [...new Set(texts.map((text) => sizeOf(text.parentElement)))],
      captionSize: sizeOf(caption),
      cutOff: [...findCutOff(), ...(await tryAnswers())],
    };
  }

  /** Skips the strip's question, returns to it, and chooses each option. */
  async function tryAnswers(): Promise<string[]> {
    const letters = [...'abcdefghi'.slice(0, all('.slide-strip .question-option').length)];
    if (letters.length === 0) return [];
    const cutOff: string[] = [];
    for (const key of ['PageDown', 'PageUp', ...letters]) {
      await press(key);
      cutOff.push(...findCutOff());
    }
    return cutOff;
  }

  // While no time passes, a run reaches its slide within the key press, however busy the machine is.
  const now = performance.now();
  performance.now = () => now;
  await settle();
  const stops = [await look()];
  while (!has('[data-over="true"]')) {
    await press('PageDown');
    stops.push(await look());
  }
  return stops;
}

/** What `expected` has more often than `actual`. */
export function findMissing(expected: readonly string[], actual: readonly string[]): string[] {
  const count = (items: readonly string[], item: string): number =>
    items.filter((one) => one === item).length;
  return [...new Set(expected)].filter((item) => count(actual, item) < count(expected, item));
}
