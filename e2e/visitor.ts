import AxeBuilder from '@axe-core/playwright';
import type { Locator, Page } from '@playwright/test';
import { Paxoscope } from './paxoscope';
import { expect } from './test';

/** A request plays in real time, which passes more slowly on a busy machine. */
export const PLAYED = { timeout: 90_000 };

type Input = 'mouse' | 'touch' | 'keyboard';

/** A first-time visitor, who counts the controls that they activate. */
export class Visitor extends Paxoscope {
  activations = 0;
  readonly input: Input;

  constructor(page: Page, input: Input) {
    super(page);
    this.input = input;
  }

  async activate(control: Locator): Promise<void> {
    this.activations++;
    if (this.input === 'mouse') return control.click();
    if (this.input === 'touch') return control.tap();
    await expect(control).toBeVisible();
    for (let i = 0; i < 120; i++) {
      if (await control.evaluate((element) => element === document.activeElement))
        return this.page.keyboard.press('Enter');
      await this.page.keyboard.press('Tab');
    }
    throw new Error(`Tab does not reach ${control}`);
  }

  async enterSandbox(): Promise<void> {
    await this.page.goto('./');
    await this.activate(this.page.getByRole('link', { name: 'Sandbox' }));
  }

  request(name: string): Locator {
    return this.panel('Key/value').getByRole('button', { name });
  }

  /** Sends a request and waits until its answer is listed and playback has stopped. */
  async send(operation: string, answer: string): Promise<void> {
    await this.activate(this.button(operation));
    await expect(this.request(answer)).toBeVisible(PLAYED);
    await expect(this.button('Play')).toBeVisible(PLAYED);
  }

  async expectAccessible(): Promise<void> {
    const { violations } = await new AxeBuilder({ page: this.page }).analyze();
    expect(
      violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join(' | ')}`),
    ).toEqual([]);
  }
}
