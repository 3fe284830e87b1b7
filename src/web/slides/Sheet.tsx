import type { ReactElement, ReactNode, Ref } from 'react';
import { SheetContext } from '../design-system/sheetContext.ts';
import './presentation.css';
import './sheet.css';

export const SHEET_SIZE = { width: 1280, height: 720 } as const;

interface SheetProps {
  readonly ref?: Ref<HTMLDivElement>;
  readonly children: ReactNode;
}

/** A slide without controls, at one size: a page of a PDF, a slide of a .pptx or a saved picture. */
export function Sheet({ ref, children }: SheetProps): ReactElement {
  return (
    <SheetContext value={true}>
      <div ref={ref} className="presentation slide-sheet" style={SHEET_SIZE}>
        {children}
      </div>
    </SheetContext>
  );
}

/** Resolves when a sheet that has just been rendered has its fonts, and its diagrams have measured their boxes. */
export async function waitUntilDrawn(sheet: Element): Promise<void> {
  await new Promise(requestAnimationFrame);
  await document.fonts.ready;
  await new Promise(requestAnimationFrame);
  for (const animation of sheet.getAnimations({ subtree: true })) animation.cancel();
}
