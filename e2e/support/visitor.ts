import type { Locator, Page } from '@playwright/test';
import { axe } from './axe.ts';
import { Paxoscope } from './paxoscope.ts';
import { expect } from './test.ts';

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

  /** Crashes or restarts a server. A finger's first tap only shows what the second will do. */
  async activateLane(server: string, offer: 'crash' | 'restart' = 'crash'): Promise<void> {
    const name = this.lane(server, offer);
    await this.activate(name);
    if (this.input === 'touch') await this.activate(name);
  }

  /** Playback then advances only with `playUntil`. */
  async enterSandbox(): Promise<void> {
    await this.page.clock.install();
    await this.page.goto('./');
    await this.activate(this.page.getByRole('link', { name: 'Sandbox', exact: true }));
    await expect(this.button('Put')).toBeVisible();
    await this.stopClock();
  }

  request(name: string): Locator {
    return this.panel('Key/value').getByRole('button', { name });
  }

  /** Sends a request and waits until its answer is listed and playback has stopped. */
  async send(operation: string, answer: string): Promise<void> {
    await this.activate(this.button(operation));
    await this.playUntil(this.request(answer));
    await this.playUntil(this.button('Play'));
  }

  async expectAccessible(): Promise<void> {
    // Axe needs timers.
    await this.page.clock.resume();
    const { violations } = await axe(this.page).analyze();
    await this.stopClock();
    expect(
      violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join(' | ')}`),
    ).toEqual([]);
  }
}
