import { expect, type Locator, type Page } from '@playwright/test';
import { Paxoscope } from './paxoscope.ts';

/** Page object for the dialog *Set up a log*. */
export class LogSetup {
  readonly scope: Paxoscope;
  readonly dialog: Locator;
  /** The line that says what a paste or a preset did. */
  readonly news: Locator;

  constructor(page: Page) {
    this.scope = new Paxoscope(page);
    this.dialog = page.getByRole('dialog', { name: 'Set up a log' });
    this.news = this.dialog.getByRole('status').first();
  }

  /** Opens the dialog from the menu *More*, which every layout has. */
  async open(): Promise<void> {
    await this.scope.withControls(() => this.scope.choose('More', 'Set up a log…'));
    await expect(this.dialog).toBeVisible();
  }

  /** A cell by its name, such as "S1, slot 2". */
  cell(name: string): Locator {
    return this.dialog.getByRole('textbox', { name, exact: true });
  }

  async paste(cell: string, text: string): Promise<void> {
    await this.cell(cell).focus();
    await this.cell(cell).evaluate((field, pasted) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', pasted);
      field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
    }, text);
  }

  async begin(): Promise<void> {
    await this.scope.button('Begin here').click();
    await expect(this.dialog).toHaveCount(0);
  }

  async beginWithPreset(title: string, protocol = 'multi'): Promise<void> {
    await this.open();
    await this.scope.button(title).click();
    await this.dialog.getByRole('combobox', { name: 'Consensus protocol' }).selectOption(protocol);
    await this.begin();
  }
}
