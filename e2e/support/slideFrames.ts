// These functions run in the page, so each must be self-contained.

/** What a slide shows at one moment. */
export interface Frame {
  readonly slide: number;
  readonly asks: boolean;
  readonly isMoving: boolean;
  readonly caption: string;
  /** The diagrams, the timeline's picture, and whether an exercise's controls are beside them. */
  readonly layout: string;
  /** Where the servers' cards, lanes and rows begin. */
  readonly names: readonly { readonly x: number; readonly y: number }[];
  /** Of the cluster, and of the timeline. */
  readonly messages: readonly { readonly id: string; readonly isHeartbeat: boolean }[];
  readonly arrows: readonly string[];
}

export interface Step {
  readonly before: Frame;
  /** From the first frame on, while the transition lasts. */
  readonly frames: readonly Frame[];
  /** Two seconds after the key. */
  readonly after: Frame;
  readonly logScrolls: boolean;
  readonly cutsLogValue: boolean;
  readonly hidesSlot: boolean;
  /** Font sizes in px, the smallest text, and any caption, option or log row of a question that is out of view. */
  readonly text: {
    readonly caption: number;
    readonly diagram: number;
    readonly smallest: string;
    readonly clipped: string | null;
  };
}

export interface FrameClock {
  /** From the first call on, time passes only here. */
  advanceFrame(ms: number): void;
}

export function installFrameClock(): void {
  const [request, realNow] = [requestAnimationFrame, performance.now.bind(performance)];
  const due: FrameRequestCallback[] = [];
  let now: number | null = null;
  window.requestAnimationFrame = (callback) =>
    now === null ? request(callback) : due.push(callback);
  performance.now = () => now ?? realNow();
  (window as unknown as FrameClock).advanceFrame = (ms) => {
    now = (now ?? Math.ceil(realNow())) + ms;
    for (const callback of due.splice(0)) callback(now);
  };
}

/** Answers any question, goes past any exercise, and records the transition. */
export async function pressNext(): Promise<Step> {
  const all = (selector: string) => [...document.querySelectorAll<HTMLElement>(selector)];
  const has = (selector: string) => all(selector).length > 0;
  const rendered = () => new Promise((resolve) => setTimeout(resolve));
  const sizeOf = (element: Element) => Number.parseFloat(getComputedStyle(element).fontSize);
  function advance(ms: number): Promise<unknown> {
    (window as unknown as FrameClock).advanceFrame(ms);
    return rendered();
  }
  function press(key: string): Promise<unknown> {
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
    return advance(0);
  }
  const look = (): Frame => ({
    slide: Number(all('.slide-dots')[0]?.ariaLabel?.match(/\d+/)?.[0]),
    asks: has('button.question-option'),
    isMoving: has('.slide-diagrams[aria-busy]'),
    caption: all('.presentation-caption')[0]?.textContent ?? '',
    layout: JSON.stringify([
      all('.slide-diagrams')[0]?.dataset.diagrams,
      all('.slide-diagrams')[0]?.dataset.picture,
      has('main.exercise'),
    ]),
    names: all('.slide-diagrams :is(.cluster-server, .timeline-name, .log-name)').map((name) => {
      const { x, y } = name.getBoundingClientRect();
      return { x, y };
    }),
    messages: all('.cluster-label').map((label) => ({
      id: label.dataset.label ?? '',
      isHeartbeat: label.querySelector('[data-category^="heartbeat"]') !== null,
    })),
    arrows: all('.timeline-arrow').map((arrow) => arrow.dataset.arrow ?? ''),
  });

  await advance(0);
  await document.fonts.ready;
  const before = look();
  if (before.asks) await press('a');
  if (has('main.exercise')) await press('PageDown');
  await press('PageDown');
  const frames: Frame[] = [];
  for (let i = 0; i < 8 && has('.slide-diagrams[aria-busy]'); i++) {
    frames.push(look());
    await advance(250);
  }
  const after = look();

  const [smallest] = all('.slide-diagrams *')
    .filter(({ childNodes }) =>
      [...childNodes].some((node) => node instanceof Text && node.data.trim()),
    )
    .filter((element) => element.checkVisibility() && element.getBoundingClientRect().width > 1)
    .sort((a, b) => sizeOf(a) - sizeOf(b));
  const diagram = smallest ? sizeOf(smallest) : Number.POSITIVE_INFINITY;
  const scrolls = ({ scrollHeight, clientHeight }: Element) => scrollHeight > clientHeight + 4;
  const hidesRows = (grid: Element) =>
    grid.getBoundingClientRect().bottom >
    (grid.closest('.log')?.getBoundingClientRect().bottom ?? 0) + 4;
  const clipped =
    all('.slide-heading, .slide-heading > *').find(scrolls) ??
    (after.asks ? all('.log-grid').find(hidesRows) : undefined);
  const text = {
    caption: Math.min(...all('.presentation-caption').map(sizeOf)),
    diagram,
    smallest: `“${smallest?.textContent}” at ${diagram} px`,
    clipped: clipped?.className ?? null,
  };

  const logScrolls = all('.log-scroller').some(scrolls);
  const cutsLogValue = all('.log-cell .log-value').some(
    ({ scrollWidth, clientWidth }) => scrollWidth > clientWidth,
  );
  const hidesSlot = all('.log-grid').some((grid) => {
    // The log may move on past slots that every server has forgotten.
    const rows = [...grid.querySelectorAll('.log-server')];
    const firstCells = rows.map((row) => row.querySelector('.log-cell'));
    const isRestForgotten = rows.every(
      (row, i) =>
        row.querySelector('.log-notch') || firstCells[i]?.matches('[data-state="forgotten"]'),
    );
    const passed = isRestForgotten ? Number(firstCells[0]?.ariaColIndex) - 2 : 0;
    return grid.querySelectorAll('[role=columnheader]').length + passed < Number(grid.ariaColCount);
  });
  return { before, frames, after, logScrolls, cutsLogValue, hidesSlot, text };
}

/** Presses "Show N other messages", if there is such a button, and returns all that are drawn then. */
export async function showAllMessages(): Promise<string[]> {
  document.querySelector<HTMLElement>('.presentation-more-messages')?.click();
  await new Promise((resolve) => setTimeout(resolve));
  const labels = document.querySelectorAll<HTMLElement>('.cluster-label');
  return [...labels].map((label) => label.dataset.label ?? '');
}
