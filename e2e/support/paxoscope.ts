import { expect, type Locator, type Page } from '@playwright/test';

/** The main page object. It locates elements by accessible name rather than by selector. */
export class Paxoscope {
  readonly page: Page;

  constructor(page: Page) {
    this.page = page;
  }

  /**
   * Opens the sandbox with its default scenario. The bare address might open the presentation
   * instead.
   */
  async open(): Promise<void> {
    await this.page.goto('./#view=bench');
  }

  /** Opens a scenario paused at its start. */
  async openPaused(scenario = 'opening'): Promise<void> {
    await this.page.goto(`./#paused&scenario=${scenario}`);
    await expect(this.cluster).toBeVisible();
    await this.page.evaluate(() => document.fonts.ready);
    await expect(this.button('Play')).toBeVisible();
  }

  panel(name: string): Locator {
    return this.page.getByRole('region', { name, exact: true });
  }

  button(name: string): Locator {
    // Beside a few of the experiments, their menu has a longer name.
    const names = name === 'Experiments' ? /^(Experiments|All experiments)$/ : name;
    return this.page.getByRole('button', { name: names, exact: true });
  }

  /** A button of Be the network, by the beginning of its name. */
  offer(name: string): Locator {
    return this.page.getByRole('button', { name: new RegExp(`^${name}( \\(|$)`) });
  }

  tab(name: string): Locator {
    return this.page.getByRole('tab', { name, exact: true });
  }

  /** Opens a menu, such as More or Network, and chooses an item. */
  async choose(menu: string, item: string | RegExp): Promise<void> {
    if (menu === 'Experiments' && (await this.listsAllExperiments()))
      return this.chooseInSidebar(item);
    await this.button(menu).click();
    const choice = (role: 'menuitem' | 'menuitemcheckbox' | 'menuitemradio'): Locator =>
      this.page.getByRole(role, { name: item, exact: true });
    await choice('menuitem').or(choice('menuitemcheckbox')).or(choice('menuitemradio')).click();
    await expect(this.page.getByRole('menu')).toHaveCount(0);
  }

  /** A sidebar with room for all experiments has no menu of them. */
  async listsAllExperiments(): Promise<boolean> {
    const [menu, lastCard] = [this.button('Experiments'), this.button('See a bug')];
    await expect(menu.or(lastCard).first()).toBeVisible();
    return !(await menu.isVisible());
  }

  private async chooseInSidebar(item: string | RegExp): Promise<void> {
    const card = this.page.getByRole('button', { name: item, exact: true });
    if (await card.isVisible()) await card.click();
    else await this.choose('See a bug', item);
  }

  /** Uses controls that a phone folds away, and folds them again, so that the picture keeps its usual size. */
  async withControls(use: () => Promise<unknown>): Promise<void> {
    await expect(this.position).toBeVisible();
    const toggle = this.button('Controls');
    const isFolded = await toggle.and(this.page.locator('[aria-expanded="false"]')).isVisible();
    if (isFolded) await toggle.click();
    await use();
    // A choice from a list or a menu folds them by itself.
    const isOpen = await toggle.and(this.page.locator('[aria-expanded="true"]')).isVisible();
    if (isFolded && isOpen) await toggle.click();
  }

  /** Chooses an option of one of the sandbox's lists, such as Servers or Speed. */
  async select(list: string, value: string): Promise<void> {
    await this.withControls(() =>
      this.page.getByRole('combobox', { name: list, exact: true }).selectOption(value),
    );
  }

  /** Stops the page's clock, which must have been installed before the page was opened. */
  async stopClock(): Promise<void> {
    await this.page.clock.pauseAt((await this.page.evaluate(() => Date.now())) + 60_000);
  }

  /** Waits for the panel, which may have to be downloaded. */
  async openDetails(): Promise<void> {
    await this.button('Details').click();
    await expect(this.button('Close the panel')).toBeVisible();
  }

  /** Advances the stopped clock, one long frame at a time, until the element is shown. */
  async playUntil(shown: Locator): Promise<void> {
    for (let frame = 0; frame < 1000 && !(await shown.isVisible()); frame++)
      await this.page.clock.fastForward(100);
    await expect(shown).toBeVisible();
  }

  get position(): Locator {
    return this.page.getByRole('slider', { name: 'Position' });
  }

  /** The sentence above the panels. */
  get narration(): Locator {
    return this.page.locator('.narration');
  }

  /** The cluster's picture if it is drawn, and otherwise the Inspector's table. */
  get cluster(): Locator {
    return this.panel('Cluster').or(this.panel('Variables and messages')).first();
  }

  /** The button that crashes or restarts a server, by a name such as "S1, up" or "S1, crashed". */
  server(name: string): Locator {
    const [server, status] = name.split(', ');
    const inTable = `${server} in the table: ${status === 'up' ? 'crash' : 'restart'} it`;
    return this.cluster.getByRole('button', { name: new RegExp(`^(${name}|${inTable})`) });
  }

  /** A server's name in the timeline, which offers to crash it or to restart it. */
  lane(server: string, offer: 'crash' | 'restart' = 'crash'): Locator {
    return this.button(`${server} in the timeline: ${offer} it`);
  }

  /** A choice of the timeline's switch. */
  pictureChoice(name: string): Locator {
    return this.page.getByRole('radio', { name, exact: true });
  }

  /** A message in flight in the cluster's list or picture. A click drops it. */
  message(name: string): Locator {
    return this.cluster.getByRole('button', { name: new RegExp(`^(Drop )?${name}$`) });
  }

  /** Unfolds what Check your lab read, checked and assumed. */
  async openCheckDetails(): Promise<void> {
    await this.page
      .getByRole('button', { name: 'What was read and checked', expanded: false })
      .click();
  }

  /** A pattern's `^` also matches after the visible label, with which a message's name may begin. */
  onTimeline(name: string | RegExp): Locator {
    const wanted =
      typeof name === 'string'
        ? name
        : new RegExp(name.source.replace(/^\^/, '(^|: )'), name.flags);
    return this.panel('Timeline').getByRole('button', { name: wanted });
  }

  /** Moves the mouse to the middle of a message's arrow, where it offers to drop the message. */
  async pointAtArrow(name: RegExp): Promise<void> {
    const id = await this.onTimeline(name).getAttribute('data-arrow');
    const { x, y } = await this.page
      .locator(`.timeline-arrow[data-arrow="${id}"] .timeline-line`)
      .evaluate((line: SVGGeometryElement) => {
        const middle = line.getPointAtLength(line.getTotalLength() / 2);
        const { x, y } = middle.matrixTransform(line.getScreenCTM() ?? undefined);
        return { x, y };
      });
    await this.page.mouse.move(x, y);
    await expect(this.page.locator(':is(.timeline-pointer, .reason-card) .click-label')).toHaveText(
      'drop it',
    );
  }

  /** A log cell by the start of its name, such as "S1, instance 0, decided". */
  cell(name: string | RegExp): Locator {
    return this.panel('Log').getByRole('gridcell', { name });
  }

  decidedCells(instance: number): Locator {
    return this.panel('Log').getByRole('gridcell', {
      name: new RegExp(`^S\\d, instance ${instance}, decided`),
    });
  }

  /** Scrolls the log back to its first instances, as Ctrl+Home in the grid does. */
  async firstInstances(): Promise<void> {
    await this.panel('Log').locator('[tabindex="0"]').first().focus();
    await this.page.keyboard.press('Control+Home');
  }

  /** Scrolls the log to an instance by keyboard. */
  async showInstance(instance: number): Promise<void> {
    await this.firstInstances();
    // Instances are numbered from 0 and slots from 1.
    const countsFromOne = await this.page.getByRole('grid', { name: /by slot$/ }).isVisible();
    for (let i = countsFromOne ? 1 : 0; i <= instance; i++)
      await this.page.keyboard.press('ArrowRight');
  }

  async toEnd(): Promise<void> {
    await this.withControls(() => this.button('Go to end').click());
    await this.arrived();
  }

  /** A free run gives the log a third of the picture, and four presses make that about half. */
  async widenLog(): Promise<void> {
    const edge = this.page.getByRole('separator', { name: 'Log width' });
    for (let count = 0; count < 4; count++) await edge.press('ArrowLeft');
    await edge.blur();
  }

  /** Waits for a long seek, which advances one chunk per frame and can be stopped until it ends. */
  async arrived(): Promise<void> {
    // The progress toast stays hidden for its first moments.
    const stop = this.page.getByRole('button', { name: 'Stop', exact: true, includeHidden: true });
    await expect(stop).toHaveCount(0);
  }

  /** The first and the last click are real. Those between come at once, and are drawn together. */
  async step(times = 1): Promise<void> {
    const step = this.button('Step');
    if (times > 1) await step.click();
    if (times > 2)
      await step.evaluate((button: HTMLElement, count) => {
        for (let i = 0; i < count; i++) button.click();
      }, times - 2);
    if (times > 0) await step.click();
  }

  async stepBack(times = 1): Promise<void> {
    for (let i = 0; i < times; i++) await this.button('Step back').click();
  }

  /** Steps until the narration matches. */
  async stepUntil(sentence: RegExp, max = 120): Promise<void> {
    for (let i = 0; i < max; i++) {
      if (sentence.test((await this.narration.textContent()) ?? '')) return;
      await this.step();
    }
    throw new Error(`no sentence like ${sentence} within ${max} events`);
  }

  /**
   * Serializes the panels that draw the cluster, for comparison. Some parts are laid out a frame
   * late, so this waits until the result is stable.
   */
  async picture(): Promise<string> {
    for (let before = await this.drawn(); ;) {
      await this.page.evaluate(
        () => new Promise((wake) => requestAnimationFrame(() => requestAnimationFrame(wake))),
      );
      const now = await this.drawn();
      if (now === before) return now;
      before = now;
    }
  }

  private async drawn(): Promise<string> {
    // Without Details, the cluster is drawn only if it is chosen or has room of its own.
    const hasCluster = (await this.panel('Cluster').count()) > 0;
    const parts = [...(hasCluster ? ['Cluster'] : []), 'Timeline', 'Log'].map((name) => {
      return this.panel(name).evaluate((element) => {
        // Like `outerHTML`, but ignoring attribute order and the empty `style` that React leaves.
        const written = (node: Node): string => {
          if (!(node instanceof Element)) return node.textContent ?? '';
          const attributes = [...node.attributes]
            .filter((one) => one.name !== 'style' || one.value !== '')
            .map((one) => `${one.name}="${one.value}"`);
          const inside = [...node.childNodes].map(written).join('');
          return `<${[node.localName, ...attributes.sort()].join(' ')}>${inside}</${node.localName}>`;
        };
        return written(element).replaceAll(/radix-[^"]*|_r_\w+?_/g, '');
      });
    });
    return (await Promise.all(parts)).join('\n');
  }

  /** Waits until the session has been saved and writes have stopped. */
  async sessionKept(): Promise<void> {
    await this.page.waitForFunction(
      () => {
        const { seen } = window as { seen?: string | null };
        const kept = sessionStorage.getItem('paxoscope.session') && JSON.stringify(sessionStorage);
        Object.assign(window, { seen: kept });
        return kept !== null && kept === seen;
      },
      undefined,
      { polling: 1000 },
    );
  }

  /** The distinct decided values shown in an instance's cells. */
  async decidedValues(instance: number): Promise<string[]> {
    const names = await this.decidedCells(instance).evaluateAll((cells) => {
      return cells.map((cell) => cell.getAttribute('aria-label') ?? cell.textContent ?? '');
    });
    return names.map((name) => name.replace(/^.*decided: /, '').replace(/,.*$/, ''));
  }
}

/** A short excerpt where two long serializations first differ; empty if they are equal. */
export function describeFirstDifference(a: string, b: string): string {
  if (a === b) return '';
  let at = 0;
  while (a[at] === b[at]) at++;
  const around = (picture: string) => picture.slice(Math.max(0, at - 120), at + 120);
  return `${around(a)}\n— is not —\n${around(b)}`;
}
