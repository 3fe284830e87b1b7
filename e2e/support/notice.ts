import type { Page } from '@playwright/test';

/** The controls of which the notice covers any part. */
export const listControlsUnderNotice = (page: Page): Promise<string[]> =>
  page.locator('.toast').evaluate((toast) => {
    const cover = toast.getBoundingClientRect();
    function isCovered(control: Element): boolean {
      const box = control.getBoundingClientRect();
      const left = Math.max(box.left, cover.left);
      const right = Math.min(box.right, cover.right);
      const top = Math.max(box.top, cover.top);
      const bottom = Math.min(box.bottom, cover.bottom);
      if (right - left < 1 || bottom - top < 1) return false;
      // A control that is scrolled out of view is not in the stack.
      return document.elementsFromPoint((left + right) / 2, (top + bottom) / 2).includes(control);
    }
    return [...document.querySelectorAll('button, select, input, a[href], [role=button]')]
      .filter((control) => !toast.contains(control) && isCovered(control))
      .map((control) => control.ariaLabel ?? control.textContent);
  });
