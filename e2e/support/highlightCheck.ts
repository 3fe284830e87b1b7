import type { Locator, Page } from '@playwright/test';
import type { DeckSlide } from './courseDeck.ts';
import { expect } from './test.ts';

interface Pointed {
  readonly server?: string;
  readonly seq?: number;
  readonly quorum?: readonly string[];
  readonly chosen?: number;
  readonly part?: string;
  readonly from?: string;
  readonly message?: MessagePattern;
  readonly sent?: MessagePattern;
}

interface MessagePattern {
  readonly kind?: string;
  readonly from?: string;
  readonly to?: string;
  readonly seq?: number;
  readonly ballot?: string;
}

/** Values too long for a server card beside the log, which are shown with an ellipsis. */
const SHORTENED: Readonly<Record<string, string>> = {
  'bugs/answers-kept-for-ever': 'big=',
};

/**
 * Returns a check of the slide that is shown. Each of its targets must be in view, highlighted,
 * uncovered and unclipped, and its picture must differ from those that were checked before.
 */
export function createHighlightCheck(page: Page): (slide: NonNullable<DeckSlide>) => Promise<void> {
  const pictures = new Set<string>();
  return async ({ id, text, show, point }) => {
    const counts = (fault: string) =>
      !(id in SHORTENED && fault.startsWith(`cut: ${SHORTENED[id]}`));
    const caption = page.locator('.slide-words').filter({ hasText: text.replaceAll(/[*`]/g, '') });
    await expect(caption).toBeVisible();
    const targetsIn = (...diagrams: string[]) =>
      point.filter((target) => diagrams.includes(findDiagram(target, show)));
    // The ratio of an SVG element that is wholly in view can be rounded to just below 1.
    for (const target of targetsIn('timeline', 'log'))
      await expect.soft(highlightedIn(page, target), text).toBeInViewport({ ratio: 0.9999 });
    for (const target of targetsIn('cluster'))
      for (const pointed of pointedIn(page, keepSharedServers(target, point)))
        await expect
          .soft(
            async () => expect((await faultsOf(pointed)).filter(counts)).toEqual([]),
            `${text} ${pointed}`,
          )
          .toPass({ timeout: 5000 });
    await expect.poll(() => piledUp(page), text).toEqual([]);
    const position = point.findLast(({ seq }) => seq !== undefined)?.seq;
    if (show.includes('log') && position !== undefined)
      await expect(
        page.getByRole('columnheader', { name: new RegExp(`^\\w+ ${position}\\b`) }),
      ).toBeInViewport({ ratio: 1 });
    const picture = `${id} ${await drawnIn(page.getByRole('main'))}`;
    expect.soft(pictures.has(picture), `${text} repeats a picture`).toBe(false);
    pictures.add(picture);
  };
}

/** The diagram that marks the target. A timeline marks only messages, and a log no whole server. */
function findDiagram(target: Pointed, show: readonly string[]): string | undefined {
  if (target.chosen !== undefined) return 'log';
  if (show.includes('cluster')) return 'cluster';
  if (target.message || target.sent) return 'timeline';
  const isCell = target.seq !== undefined || target.part !== undefined;
  return isCell && show.join() !== 'timeline' ? 'log' : undefined;
}

/** Of several quorums, only the servers that all of them share are highlighted. */
function keepSharedServers(target: Pointed, point: readonly Pointed[]): Pointed {
  const isShared = (name: string) => point.every(({ quorum }) => quorum?.includes(name) ?? true);
  return target.quorum ? { quorum: target.quorum.filter(isShared) } : target;
}

/** The visible content: its text, and the position and highlighting of each element. */
function drawnIn(panel: Locator): Promise<string> {
  return panel.evaluate((root: HTMLElement) => {
    const parts = [...root.querySelectorAll('*')]
      .filter((one) => one.checkVisibility({ visibilityProperty: true, opacityProperty: true }))
      .map((one) => {
        const { x, y, width, height } = one.getBoundingClientRect();
        const highlight = one.getAttribute('data-light') ?? one.getAttribute('data-lit');
        return [highlight, ...[x, y, width, height].map(Math.round)].join();
      });
    // biome-ignore lint/performance/useDomNodeTextContent: Only rendered text counts here.
    return [root.innerText, ...parts].join('\n');
  });
}

/** The presentation's labels for message kinds. */
const MESSAGE_NAME_PATTERNS: Readonly<Record<string, string>> = {
  p1a: 'prepare',
  p1b: '(promise|reject)',
  p2a: 'accept',
  p2b: '(accepted|reject|P2B)',
  decision: 'decided',
  request: '(request|retry)',
  'heartbeat-reply': 'heartbeat reply',
  'pre-vote-reply': 'pre-vote (denied|granted)',
  lease: 'lease request',
  grant: 'lease grant',
};

/**
 * Finds servers and messages by name. Of messages with the same name, takes the first highlighted
 * one.
 */
function pointedIn(page: Page, target: Pointed): readonly Locator[] {
  const { server, quorum, sent, message = sent } = target;
  const cluster = page.getByRole('region', { name: 'Cluster' });
  const names = message ? [] : (quorum ?? [server]);
  const servers = names.map((name) =>
    cluster.getByRole('group', { name: new RegExp(`^${name}, `) }),
  );
  if (!message) return servers;
  const { kind = '\\S+', ballot, from = '\\w+', to = '\\w+', seq } = message;
  const about = seq === undefined ? '' : `(, \\w+ ${seq}\\b|$)`;
  const name = new RegExp(
    `^${MESSAGE_NAME_PATTERNS[kind] ?? kind}${ballot ? ` ${ballot}` : '( \\S+)?'}, ${from} to ${to}${about}`,
  );
  return [cluster.getByRole('img', { name }).and(page.locator('[data-light="lit"]')).first()];
}

/** Finds a message in the timeline, and a cell or field in the log. */
function highlightedIn(page: Page, target: Pointed): Locator {
  const { server = '', seq, part, chosen, sent, message = sent } = target;
  if (message) {
    const { kind = '\\S+', from = '\\w+', to = '\\w+' } = message;
    const names = `${kind}|${MESSAGE_NAME_PATTERNS[kind] ?? kind}`;
    // An arrow's name begins with its visible label, if that differs from the message's name.
    const name = new RegExp(`(^|: )(${names})\\b.*\\b${from} to ${to}\\b`, 'i');
    const timeline = page.getByRole('region', { name: 'Timeline' });
    const arrow = timeline.getByLabel(name).and(page.locator('[data-emphasized]'));
    // In a column, one mark on the acceptor's lane stands for a request and its reply.
    const acceptor = /^(promise|accepted|reject|p1b|p2b)$/.test(kind) ? message.from : message.to;
    const onLane = acceptor ? `[data-lane="${acceptor.slice(1)}"]` : '';
    return arrow.or(timeline.locator(`.column-mark[data-emphasized]${onLane}`)).first();
  }
  if (chosen !== undefined) return page.locator(`.log-chosen [data-lit][data-seq="${chosen}"]`);
  if (target.from)
    return page.locator(
      `.log [data-server="${server.slice(1)}"][data-field="${part}"] > b:nth-of-type(${target.from.slice(1)})[data-lit]`,
    );
  const place = part ? `[data-field="${part}"]` : `[data-seq="${seq}"]`;
  return page.locator(`.log [data-lit][data-server="${server.slice(1)}"]${place}`);
}

/** Reasons why the element would not be visible from the back row. */
function faultsOf(pointed: Locator): Promise<string[]> {
  return pointed.evaluate((element) => {
    const faults: string[] = [];
    if (element.getAttribute('data-light') !== 'lit') faults.push('not lit');
    const { left, top, right, bottom, width, height } = element.getBoundingClientRect();
    if (left < 0 || top < 0 || right > innerWidth || bottom > innerHeight)
      faults.push('not in view');
    // The points lie inside even a short pill's round ends.
    const inset = Math.min(0.5, Math.max(0.1, height / 4 / width));
    for (const across of [inset, 0.5, 1 - inset])
      for (const down of [0.1, 0.5, 0.9]) {
        const top_ = document.elementsFromPoint(left + across * width, top + down * height);
        const over = top_.slice(
          0,
          top_.findIndex((one) => element.contains(one)),
        );
        // The click hint appears only on hover.
        const cover = over.find((one) => !one.contains(element) && !one.closest('.click-action'));
        if (cover) faults.push(`covered by ${cover.textContent}`);
      }
    for (const part of [element, ...element.querySelectorAll('*')]) {
      const isCut =
        getComputedStyle(part).overflow !== 'visible' &&
        (part.scrollWidth > part.clientWidth + 1 || part.scrollHeight > part.clientHeight + 1);
      if (isCut && part instanceof HTMLElement) faults.push(`cut: ${part.textContent}`);
    }
    return faults;
  });
}

/** Messages that overlap another message or a server. */
function piledUp(page: Page): Promise<(string | null)[]> {
  return page.locator('.cluster-message, .cluster-server').evaluateAll((all) => {
    const meet = (a: DOMRect, b: DOMRect) =>
      a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
    const boxes = all.map((one) => {
      const { x, y, width, height } = one.getBoundingClientRect();
      // A message without a label draws only an icon, inside a larger, transparent click target.
      const inset = one.closest('[data-collapsed]')
        ? Number.parseFloat(getComputedStyle(one).paddingTop)
        : 0;
      return new DOMRect(x + inset, y + inset, width - 2 * inset, height - 2 * inset);
    });
    return all
      .filter((_, i) => boxes.slice(0, i).some((box) => meet(box, boxes[i] as DOMRect)))
      .map(({ textContent }) => textContent);
  });
}
