import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const DIAGRAMS = [
  {
    scenario: 'course/06-holes-recovery',
    arrow: '.timeline-arrow[data-past]',
    attribute: 'data-tone',
    kinds: ['plain', 'strong', 'phase-1', 'phase-2', 'decided', 'warning', 'fault'],
  },
  {
    scenario: 'course/03-slow-promise',
    arrow: '.cluster-arrow[data-faint]',
    attribute: 'data-category',
    kinds: ['request', 'prepare', 'accept', 'decided', 'reject'],
  },
];

/** Runs in the page. Gives the arrow each kind in turn, and returns those below 3:1. */
function findWeakKinds(arrow: Element, { attribute, kinds }): string[] {
  const canvas = new OffscreenCanvas(1, 1).getContext('2d');
  function paint(color: string, opacity: number): number {
    Object.assign(canvas, { fillStyle: color, globalAlpha: opacity });
    canvas.fillRect(0, 0, 1, 1);
    const [red, green, blue] = [...canvas.getImageData(0, 0, 1, 1).data].map((byte) =>
      byte <= 10 ? byte / 255 / 12.92 : ((byte / 255 + 0.055) / 1.055) ** 2.4,
    );
    return 0.2126 * red + 0.7152 * green + 0.0722 * blue + 0.05;
  }
  return kinds.flatMap((kind) => {
    arrow.setAttribute(attribute, kind);
    const style = getComputedStyle(arrow.querySelector('.timeline-line') ?? arrow);
    const ground = paint(style.getPropertyValue('--ground'), 1);
    const line = paint(style.stroke, Number(style.opacity) * Number(style.strokeOpacity));
    const ratio = Math.max(ground / line, line / ground);
    return ratio < 3 ? `${kind}: ${ratio.toFixed(2)}` : [];
  });
}

for (const theme of ['light', 'dark', 'projector'])
  for (const diagram of DIAGRAMS)
    test(`${diagram.arrow} has 3:1 against its background, ${theme}`, async ({ page }) => {
      await page.goto(`./#view=stage&scenario=${diagram.scenario}&theme=${theme}`);
      expect(await page.locator(diagram.arrow).first().evaluate(findWeakKinds, diagram)).toEqual(
        [],
      );
    });
