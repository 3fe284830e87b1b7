import type { Locator } from '@playwright/test';

/** Taps a control, and then cancels a touch, so that a tap right after it does not make a double tap. */
export async function tapOnce(control: Locator): Promise<void> {
  await control.tap();
  const page = control.page();
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Input.dispatchTouchEvent', {
    type: 'touchStart',
    touchPoints: [{ x: 0, y: 0 }],
  });
  await devtools.send('Input.dispatchTouchEvent', { type: 'touchCancel', touchPoints: [] });
  await devtools.detach();
}
