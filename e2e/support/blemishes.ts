import type { Page } from '@playwright/test';
import { findTextPieces, type TextPiece } from './drawnTexts.ts';

/** What the design allows, as selectors. Add an exception only after looking at its picture. */
const DESIGN = {
  /** While one of these is open, it lies over the page, and only its own content is judged. */
  popups: '[role=menu], [role=dialog], dialog[open]',
  /** Notices, hints and travelling messages may lie on the page's text, but not on its controls. */
  floating: '.toast, [role=tooltip], .reason-card, .click-label, .timeline-token',
  controls: 'button, select, input, summary, a[href], [role=tab], [role^=menuitem]',
  allowedCovers: [
    // In a narrow window, a notice has no other place, unless the sandbox's picture gives it one.
    {
      control:
        '.app:not(:has(.sandbox-layout, .presented-run)) .app-header :is(a, [aria-haspopup=dialog])',
      cover: '.toast',
    },
    // Messages pass each other.
    { control: '.cluster-message', cover: '.cluster-message' },
  ],
  /** A label may reach from one band into the next. */
  crossableGrounds: '.timeline-band-ground',
};

/** The longest transition has ended after this many looks. */
const MAX_LOOKS = 5;
const MS_BETWEEN_LOOKS = 600;

/**
 * Describes the texts that overlap, are cut off or lie across the edge of a box, and the controls that
 * are covered. Scrolling and an ellipsis are proper ways to show less. Empty if there are none.
 */
async function findBlemishes(page: Page): Promise<string[]> {
  const pieces = await findTextPieces(page, 'body');
  return pieces.evaluate(describeBlemishes, DESIGN);
}

/** Likewise, but without those that end with a transition. The page's clock must be stopped. */
export async function findLastingBlemishes(page: Page): Promise<string[]> {
  let blemishes: string[] = [];
  for (let look = 0; look < MAX_LOOKS; look++) {
    await page.clock.fastForward(MS_BETWEEN_LOOKS);
    await page.evaluate(finishDrawing);
    blemishes = await findBlemishes(page);
    if (blemishes.length === 0) break;
  }
  return blemishes;
}

/** Runs in the page. Style sheets' animations and the browser's frames do not follow the test's clock. */
async function finishDrawing(): Promise<void> {
  await document.fonts.ready;
  // A new observer is called in the browser's next frame.
  await new Promise((resolve) => {
    const observer = new ResizeObserver(() => resolve(observer.disconnect()));
    observer.observe(document.body);
  });
  for (const animation of document.getAnimations())
    if (Number.isFinite(animation.effect?.getComputedTiming().endTime)) animation.finish();
}

/** Runs in the page. */
function describeBlemishes(pieces: readonly TextPiece[], design: typeof DESIGN): string[] {
  /** Letters may reach this many pixels over an edge. */
  const TOLERANCE = 3;

  const isShown = (element: Element): boolean =>
    element.checkVisibility({ visibilityProperty: true, opacityProperty: true });
  const scope = [...document.querySelectorAll(design.popups)].findLast(isShown) ?? document.body;
  const isFloating = (element: Element): boolean => element.closest(design.floating) !== null;

  function describe(element: Element): string {
    const words = (element.ariaLabel ?? element.textContent).trim().slice(0, 30);
    return `“${words}” (.${element.closest('[class]')?.classList[0]})`;
  }

  function findSticky(element: Element | null): Element | null {
    if (!element || getComputedStyle(element).position === 'sticky') return element;
    return findSticky(element.parentElement);
  }

  const isScrolledUnder = (element: Element, cover: Element): boolean =>
    findSticky(cover)?.contains(element) === false;

  function describeCover(control: Element): string | null {
    const [box] = control.getClientRects();
    if (!box || control.matches(':disabled, [aria-disabled=true]')) return null;
    const stack = document.elementsFromPoint(box.x + box.width / 2, box.y + box.height / 2);
    const [cover] = stack;
    // A control that is scrolled away, or takes no clicks, is not in the stack.
    if (!stack.includes(control) || !isShown(control) || control.contains(cover)) return null;
    const isOwnLabel = cover.closest('label')?.control === control;
    const isAllowed = design.allowedCovers.some(
      (pair) => control.closest(pair.control) && cover.closest(pair.cover),
    );
    if (isOwnLabel || isAllowed || isScrolledUnder(control, cover)) return null;
    return `covered: ${describe(control)} by ${describe(cover)}`;
  }

  function drawsEllipsis(element: Element): boolean {
    const { textOverflow, webkitLineClamp, display } = getComputedStyle(element);
    // A flex or grid container ignores `text-overflow`.
    return (
      webkitLineClamp !== 'none' || (textOverflow === 'ellipsis' && !/flex|grid/.test(display))
    );
  }

  function isFilled(element: Element): boolean {
    const { fill, fillOpacity, backgroundColor } = getComputedStyle(element);
    const colour = element.matches('rect, circle') ? fill : backgroundColor;
    const isOpaque = !/none|rgba|\/|url/.test(colour) && fillOpacity === '1';
    return isOpaque && isShown(element) && !element.matches(design.crossableGrounds);
  }

  function getArea(element: Element): number {
    const { width, height } = element.getBoundingClientRect();
    return width * height;
  }

  /** The box whose edge runs through a text, which then has different fills at its two ends. */
  function findCrossedBox({ element, box }: TextPiece): Element | undefined {
    if (box.width <= 2 * TOLERANCE) return undefined;
    const [first, last] = [box.left + TOLERANCE, box.right - TOLERANCE].map((x) =>
      document.elementsFromPoint(x, box.y + box.height / 2).find(isFilled),
    );
    if (!first || !last || first === last) return undefined;
    if ([first, last].some((one) => isFloating(one) || isScrolledUnder(element, one)))
      return undefined;
    const inner = getArea(first) < getArea(last) ? first : last;
    // A line or a dot behind the letters is no box.
    const { width, height } = inner.getBoundingClientRect();
    return Math.min(width, height) > box.height ? inner : undefined;
  }

  function describeDamage(piece: TextPiece): string | null {
    const { element, box, problem, cause } = piece;
    if (problem === 'scrolled away') return null;
    if (problem === 'clipped')
      return drawsEllipsis(cause) ? null : `cut: ${describe(element)} by ${describe(cause)}`;
    if (problem === 'overlapped' && scope.contains(cause) && ![element, cause].some(isFloating))
      return `overlap: ${describe(element)} and ${describe(cause)}`;
    if (box.left < -TOLERANCE || box.right > innerWidth + TOLERANCE)
      return `cut: ${describe(element)} by the window`;
    const crossed = findCrossedBox(piece);
    return crossed ? `across an edge: ${describe(element)} and ${describe(crossed)}` : null;
  }

  const covers = [...scope.querySelectorAll(design.controls)].map(describeCover);
  // Most grounds let clicks through, and would otherwise be missing from the stacks of elements.
  const sheets = [...document.adoptedStyleSheets];
  const catchAll = new CSSStyleSheet();
  catchAll.replaceSync('* { pointer-events: auto !important }');
  document.adoptedStyleSheets = [...sheets, catchAll];
  const damages = pieces.filter(({ element }) => scope.contains(element)).map(describeDamage);
  document.adoptedStyleSheets = sheets;
  return [...covers, ...damages].filter((one) => one !== null);
}
