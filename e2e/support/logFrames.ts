import type { Page } from '@playwright/test';
import { findTextPieces, type TextPiece } from './drawnTexts';

/** What is wrong with the log in one frame, and whether the log was in motion then. */
export interface LogFrame {
  readonly blemishes: readonly string[];
  readonly isSliding: boolean;
}

/** Stops the browser's own animations, which do not follow the test's clock, so that `stepFrame` can drive them. */
export async function stopAnimations(page: Page): Promise<void> {
  const devTools = await page.context().newCDPSession(page);
  await devTools.send('Animation.setPlaybackRate', { playbackRate: 0 });
}

/** Advances the stopped clock and every animation by the same time. */
export async function stepFrame(page: Page, ms: number): Promise<void> {
  await page.clock.fastForward(ms);
  await page.evaluate((elapsed) => {
    for (const animation of document.getAnimations()) {
      const time = Number(animation.currentTime) + elapsed;
      if (time < Number(animation.effect.getComputedTiming().endTime)) animation.currentTime = time;
      else animation.finish();
    }
  }, ms);
}

/** Looks for overprinted text, a torn Min line, and a Min line that runs through a cell or a word. */
export async function readLogFrame(page: Page): Promise<LogFrame> {
  const pieces = await findTextPieces(page, '.log');
  const frame = await pieces.evaluate(describeFrame);
  await pieces.dispose();
  return frame;
}

/** Runs in the page. */
function describeFrame(pieces: readonly TextPiece[]): LogFrame {
  /** In pixels. The line itself is two wide. */
  const TOLERANCE = 3;
  const log = document.querySelector('.log');
  const getBox = (root: Element, selector: string): DOMRect | undefined =>
    root.querySelector(selector)?.getBoundingClientRect();
  const isNear = (a: number, b: number): boolean => Math.abs(a - b) <= TOLERANCE;

  /** A column that slides in is cut off at the log's edge. */
  function isCutOff({ element, box }: TextPiece): boolean {
    const column = element.closest('[data-seq]');
    const inset = column && getComputedStyle(column).clipPath.match(/-?[\d.]+(?=px)/g)?.[1];
    return Boolean(inset) && box.right > column.getBoundingClientRect().right - Number(inset);
  }
  const cutOff = new Set(pieces.filter(isCutOff).map(({ element }) => element));
  const texts = pieces.filter(({ element }) => !cutOff.has(element));
  const overprints = texts
    .filter(({ problem, cause }) => problem === 'overlapped' && !cutOff.has(cause))
    .map(({ text, cause }) => `“${text}” lies on “${cause.textContent}”`);

  const rows = [...log.querySelectorAll('.log-headings, .log-server')];
  const tears = rows.slice(1).flatMap((lower, index) => {
    const ends = [rows[index], lower].map((row) => getBox(row, '.log-boundary')?.x);
    if (ends.includes(undefined) || isNear(ends[0], ends[1])) return [];
    const step = getBox(rows[index], '.log-boundary-step');
    const isJoined =
      step && isNear(step.left, Math.min(...ends)) && isNear(step.right, Math.max(...ends));
    return isJoined ? [] : `the Min line is torn above row ${index + 1}`;
  });

  const lines = [...log.querySelectorAll('.log-boundary')].map((one) =>
    one.getBoundingClientRect(),
  );
  const isCrossed = ({ left, right, top, bottom }: DOMRect): boolean =>
    lines.some(
      (line) =>
        line.left > left + TOLERANCE &&
        line.right < right - TOLERANCE &&
        line.top < bottom - TOLERANCE &&
        line.bottom > top + TOLERANCE,
    );
  const crossedCells = [...log.querySelectorAll('.log-cell, .log-backlog > span')]
    .filter((cell) => isCrossed(cell.getBoundingClientRect()))
    .map((cell) => `the Min line runs through “${cell.ariaLabel ?? cell.parentElement.ariaLabel}”`);
  // The line passes behind the long labels of a server that holds Min back.
  const crossedTexts = texts
    .filter(({ element, box }) => !element.closest('[data-holds-up]') && isCrossed(box))
    .map(({ text }) => `the Min line runs through “${text}”`);

  const isSliding = log
    .getAnimations({ subtree: true })
    .some(({ effect }) => (effect as KeyframeEffect).target.matches('.log-sheet'));
  return { blemishes: [...overprints, ...tears, ...crossedCells, ...crossedTexts], isSliding };
}
