import type { ReactElement, ReactNode } from 'react';
import { SheetContext } from '../design-system/sheetContext';
import './presentation.css';
import './sheet.css';

export const SHEET_SIZE = { width: 1280, height: 720 } as const;

/** A slide without controls, at one size: a page of a PDF, a slide of a .pptx or a saved picture. */
export function Sheet({ children }: { readonly children: ReactNode }): ReactElement {
  return (
    <SheetContext value={true}>
      <div className="presentation slide-sheet" style={SHEET_SIZE}>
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
