import type { Locator, Page } from '@playwright/test';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

test.describe('shortcuts still work after clicking a control', () => {
  async function spacePlaysAndArrowsStep(scope: Paxoscope): Promise<void> {
    const { page, position } = scope;
    await page.keyboard.press('Space');
    await expect(scope.button('Pause')).toBeVisible();
    await page.keyboard.press('Space');
    await expect(scope.button('Play')).toBeVisible();
    await page.keyboard.press('Home');
    await expect(position).toHaveValue('0');
    await page.keyboard.press('ArrowRight');
    await page.keyboard.press('ArrowRight');
    await page.keyboard.press('ArrowLeft');
    await expect(position).toHaveValue('1');
  }

  test('a button', async ({ page }) => {
    const scope = new Paxoscope(page);
    await scope.openPaused();
    await scope.button('Step').click();
    await spacePlaysAndArrowsStep(scope);
  });

  test('a select', async ({ page }) => {
    const scope = new Paxoscope(page);
    await scope.openPaused();
    const speed = page.getByRole('combobox', { name: 'Speed' });
    await speed.click();
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Enter');
    await expect(speed).toHaveValue('1');
    for (const at of [1, 2]) {
      await page.keyboard.press('ArrowRight');
      await expect(scope.position).toHaveValue(String(at));
    }
    await page.keyboard.press('ArrowDown');
    await expect(speed).toHaveValue('1');
    await spacePlaysAndArrowsStep(scope);
  });

  test('the slider', async ({ page }) => {
    const scope = new Paxoscope(page);
    await scope.openPaused();
    await scope.step(4);
    await scope.position.click({ position: { x: 2, y: 8 } });
    await expect(scope.position).toHaveValue('0');
    await spacePlaysAndArrowsStep(scope);
  });

  test('a tab', async ({ page }) => {
    const scope = new Paxoscope(page);
    await scope.openPaused();
    const tab = scope.tab('Bugs');
    await tab.click();
    await page.keyboard.press('ArrowRight');
    await expect(scope.position).toHaveValue('1');
    await expect(tab).toHaveAttribute('aria-selected', 'true');
    await spacePlaysAndArrowsStep(scope);
  });
});

test('a control focused by keyboard keeps its own keys', async ({ page }) => {
  const scope = new Paxoscope(page);
  await scope.openPaused();
  await scope.button('Go to end').focus();
  await page.keyboard.press('Tab');
  const speed = page.getByRole('combobox', { name: 'Speed' });
  await expect(speed).toBeFocused();
  await page.keyboard.press('ArrowDown');
  await expect(speed).toHaveValue('1');
  await expect(scope.position).toHaveValue('0');
  await scope.button('Step back').focus();
  await page.keyboard.press('Tab');
  await expect(scope.button('Step')).toBeFocused();
  await page.keyboard.press('Space');
  await expect(scope.position).toHaveValue('1');
  await expect(scope.button('Play')).toBeVisible();
});

/** A control and the overlay it opens. */
interface Opener {
  readonly scenario?: string;
  button(scope: Paxoscope): Locator;
  /** An item of the menu that the button opens. */
  readonly item?: string;
  readonly itemRole?: 'button';
  readonly opens?: 'menu' | 'dialog';
}

const named = (name: string | RegExp) => (scope: Paxoscope) =>
  scope.page.getByRole('button', { name, exact: true });

const OPENERS: Readonly<Record<string, Opener>> = {
  Help: { button: named('Help') },
  Share: { button: named('Share') },
  'Go to event': { button: named(/go to event$/) },
  Partition: { button: named('Network'), item: 'Partition…' },
  Start: { button: named('Actions for S1 in the table'), item: 'Propose…' },
  Workload: {
    scenario: 'life-of-an-append&regions=cluster;keyvalue',
    button: named('Requests and clients'),
    item: 'Send many requests…',
    itemRole: 'button',
  },
  Compare: { button: named('More'), item: 'Compare protocols on this run…' },
  'the menu of conditions': { button: named('Run until'), opens: 'menu' },
  'View settings': { button: named('More'), item: 'View settings…' },
};

test.describe('closing an overlay restores the focus', () => {
  const above = (page: Page, { opens = 'dialog' }: Opener) => page.getByRole(opens);

  for (const [name, opener] of Object.entries(OPENERS)) {
    test(`${name}`, async ({ page }) => {
      const scope = new Paxoscope(page);
      await scope.openPaused(opener.scenario);
      const button = opener.button(scope);
      const choose = async () => {
        if (opener.item)
          await page.getByRole(opener.itemRole ?? 'menuitem', { name: opener.item }).press('Enter');
      };

      // Opened by keyboard: the button then handles its own keys.
      await button.focus();
      for (const key of ['Enter', 'Space']) {
        await page.keyboard.press(key);
        await choose();
        await expect(above(page, opener)).toBeVisible();
        if (opener.opens === 'menu')
          await expect(page.locator('[role^="menuitem"]').first()).toBeFocused();
        await page.keyboard.press('Escape');
        await expect(above(page, opener)).toHaveCount(0);
        await expect(button).toBeFocused();
      }

      // Opened by pointer: Space then plays.
      await button.click();
      await choose();
      await expect(above(page, opener)).toBeVisible();
      await page.keyboard.press('Escape');
      await expect(above(page, opener)).toHaveCount(0);
      await expect(button).toBeFocused();
      await page.keyboard.press('Space');
      await expect(scope.button('Pause')).toBeVisible();
      await expect(above(page, opener)).toHaveCount(0);
    });
  }

  test('a submitted form, opened by a shortcut on a server', async ({ page }) => {
    const scope = new Paxoscope(page);
    await scope.openPaused();
    const server = scope.server('S2, up');
    await server.focus();
    await page.keyboard.press('s');
    await page.getByRole('dialog').getByLabel('Value').fill('pear');
    await page.keyboard.press('Enter');
    await expect(page.getByRole('dialog')).toHaveCount(0);
    await expect(server).toBeFocused();
    await page.keyboard.press('x');
    await expect(scope.server('S2, crashed')).toBeFocused();
  });

  test('a form from the menu of a server, and the menu itself', async ({ page }) => {
    const scope = new Paxoscope(page);
    await scope.openPaused();
    const server = scope.server('S2, up');
    await server.focus();
    await page.keyboard.press('Shift+F10');
    await expect(page.getByRole('menu')).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(page.getByRole('menu')).toHaveCount(0);
    await expect(server).toBeFocused();
    await server.click({ button: 'right' });
    await page.getByRole('menuitem', { name: 'Propose…' }).click();
    await expect(page.getByRole('dialog')).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog')).toHaveCount(0);
    await expect(server).toBeFocused();
    await page.keyboard.press('Space');
    await expect(scope.button('Pause')).toBeVisible();
    await expect(server).toBeVisible();
  });

  test('a form opened by a shortcut with nothing focused: page shortcuts keep working', async ({
    page,
  }) => {
    const scope = new Paxoscope(page);
    await scope.openPaused();
    for (const key of ['?', 'g', 'p', 'w']) {
      await page.keyboard.press(key);
      await expect(page.getByRole('dialog')).toBeVisible();
      await page.keyboard.press('Escape');
      await expect(page.getByRole('dialog')).toHaveCount(0);
    }
    await page.keyboard.press('ArrowRight');
    await expect(scope.position).toHaveValue('1');
  });
});

test('a panel is maximized and restored by its title, by key and by pointer', async ({ page }) => {
  const scope = new Paxoscope(page);
  await scope.openPaused('opening&regions=cluster;log');
  const name = scope.panel('Log').getByRole('button', { name: 'Log', exact: true });
  const others = scope.cluster;
  await name.focus();
  await page.keyboard.press('Enter');
  await expect(others).toHaveCount(0);
  await expect(name).toBeFocused();
  await page.keyboard.press('Space');
  await expect(others).toBeVisible();
  await expect(name).toBeFocused();
  await page.keyboard.press('f');
  await expect(name).toBeVisible();
  await expect(others).toHaveCount(0);
  await page.keyboard.press('Escape');
  await expect(others).toBeVisible();

  await name.click();
  await expect(others).toHaveCount(0);
  await name.click();
  await expect(others).toBeVisible();
  await page.keyboard.press('Space');
  await expect(scope.button('Pause')).toBeVisible();
});

test('a control that goes away when it is used passes the focus on', async ({ page }) => {
  const scope = new Paxoscope(page);
  await page.goto('./#view=sandbox');
  await scope.lane('S3').press('Enter');
  await scope.button('Undo').press('Enter');
  // Next phase is greyed out in an empty run.
  await expect(scope.button('Play')).toBeFocused();

  for (const name of ['S2', 'S3']) await scope.lane(name).press('Enter');
  await scope.button('Put').press('Enter');
  await scope.narration.getByRole('button', { name: /^Restart/ }).press('Enter');
  await expect(page.getByRole('button', { name: /^(Pause|Play)$/ })).toBeFocused();
});
