import { expect, type Locator, type Page } from '@playwright/test';
import { Paxoscope } from './paxoscope.ts';

/** Page object for presenting a lesson with a two-key clicker. */
export class Lesson {
  readonly page: Page;
  readonly scope: Paxoscope;

  constructor(page: Page) {
    this.page = page;
    this.scope = new Paxoscope(page);
  }

  get caption(): Locator {
    return this.page.locator('.caption');
  }

  get place(): Locator {
    return this.page.getByRole('group', { name: 'Slides' });
  }

  /** Presses the key and waits until the page shows this slide. */
  async press(key: 'PageDown' | 'PageUp', slide: number, slides: number): Promise<void> {
    await this.page.keyboard.press(key);
    await expect(this.place).toContainText(`Slide ${slide} of ${slides}`);
  }

  async seen(): Promise<{ said: string | null; picture: string }> {
    return { said: await this.caption.textContent(), picture: await this.scope.picture() };
  }
}
