import type { Page } from '@playwright/test';
import { findTextPieces, type TextPiece } from './drawnTexts.ts';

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

/** Looks for overprinted text, a notch that runs through a cell or a word, and a part that slides. */
export async function findLogBlemishes(page: Page): Promise<readonly string[]> {
  const pieces = await findTextPieces(page, '.log');
  const frame = await pieces.evaluate(describeFrame);
  await pieces.dispose();
  return frame;
}

/** Runs in the page. */
function describeFrame(pieces: readonly TextPiece[]): readonly string[] {
  /** In pixels. The notch itself is two wide. */
  const TOLERANCE = 3;
  const log = document.querySelector('.log');
  const overprints = pieces
    .filter(({ problem }) => problem === 'overlapped')
    .map(({ text, cause }) => `“${text}” lies on “${cause.textContent}”`);

  const lines = [...log.querySelectorAll('.log-notch')].map((one) => one.getBoundingClientRect());
  const isCrossed = ({ left, right, top, bottom }: DOMRect): boolean =>
    lines.some(
      (line) =>
        line.left > left + TOLERANCE &&
        line.right < right - TOLERANCE &&
        line.top < bottom - TOLERANCE &&
        line.bottom > top + TOLERANCE,
    );
  const crossedCells = [...log.querySelectorAll('.log-cell')]
    .filter((cell) => isCrossed(cell.getBoundingClientRect()))
    .map((cell) => `a notch runs through “${cell.ariaLabel}”`);
  const crossedTexts = pieces
    .filter(({ box }) => isCrossed(box))
    .map(({ text }) => `a notch runs through “${text}”`);

  const slides = log
    .getAnimations({ subtree: true })
    .flatMap(({ effect }) => (effect as KeyframeEffect).getKeyframes().flatMap(Object.keys))
    .filter((property) => /^(left|width|translate|transform)$/.test(property))
    .map((property) => `something animates its ${property}`);
  return [...overprints, ...crossedCells, ...crossedTexts, ...slides];
}
