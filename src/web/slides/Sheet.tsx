import type { ReactElement, ReactNode, Ref } from 'react';
import { SheetContext } from '../design-system/sheetContext.ts';
import './presentation.css';
import './sheet.css';

export const SHEET_SIZE = { width: 1280, height: 720 } as const;

interface SheetProps {
  readonly ref?: Ref<HTMLDivElement>;
  readonly children: ReactNode;
}

/**
 * A slide rendered at a fixed size and without controls, for a PDF page, a .pptx slide or a saved
 * image.
 */
export function Sheet({ ref, children }: SheetProps): ReactElement {
  return (
    <SheetContext value={true}>
      <div ref={ref} className="presentation slide-sheet" style={SHEET_SIZE}>
        {children}
      </div>
    </SheetContext>
  );
}

/**
 * Resolves when a newly rendered export slide is ready to capture: its fonts have loaded, and its
 * diagrams have measured their boxes.
 */
export async function waitUntilDrawn(sheet: Element): Promise<void> {
  await new Promise(requestAnimationFrame);
  await document.fonts.ready;
  await new Promise(requestAnimationFrame);
  for (const animation of sheet.getAnimations({ subtree: true })) animation.cancel();
}
