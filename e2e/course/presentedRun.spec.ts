import { readFileSync } from 'node:fs';
import { anyOf, says } from '../../src/testing/captions.testkit.ts';
import { axe } from '../support/axe.ts';
import { findLayoutProblems } from '../support/layoutProblems.ts';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

// Present, with a run of one's own.

test.use({ contextOptions: { reducedMotion: 'reduce' } });

/** A lecturer with a clicker and a mouse, who counts what they press. */
class Lecturer extends Paxoscope {
  presses = 0;

  get caption() {
    return this.page.locator('.presentation-caption');
  }

  async present(protocol = 'basic', servers = 3) {
    await this.page.goto(`./#view=sandbox&protocol=${protocol}`);
    await this.page.getByRole('combobox', { name: 'Servers' }).selectOption(String(servers));
    await this.button('Present').click();
    await expect(this.caption).toBeVisible();
  }

  async press(act) {
    const before = await this.position.inputValue();
    await act();
    await expect(this.position).not.toHaveValue(before);
    this.presses++;
  }

  send(operation) {
    return this.press(() => this.button(operation).click());
  }

  /** Presses the clicker until the caption has the text. */
  async nextUntil(wording) {
    const pattern = anyOf(wording);
    for (let i = 0; i < 15 && !pattern.test(await this.caption.textContent()); i++)
      await this.press(() => this.page.keyboard.press('PageDown'));
    await expect(this.caption).toContainText(pattern);
  }

  clickName(server, action) {
    return this.press(() => this.button(`${server} in the timeline: ${action}`).click());
  }

  async dropInFlight(name) {
    await this.pointAtArrow(name);
    await this.page.mouse.down();
    await this.press(() => this.page.mouse.up());
  }
}

test('a talk is given with a clicker, the request buttons and the picture', async ({ page }) => {
  test.slow();
  const talk = new Lecturer(page);
  await talk.present();

  await talk.send('Put');
  await talk.nextUntil(says.answered({ value: 'a=x' }));
  await expect(talk.cell('S1, key/value store: a: x')).toBeVisible();

  await talk.send('Put');
  await talk.nextUntil('replies to C1');
  await talk.dropInFlight(/^reply C1\.2/);
  await talk.nextUntil(says.appliedOnce({ value: 'a=y' }));

  await talk.send('Put');
  await talk.nextUntil(says.nowChosen({ value: 'a=z' }));
  await talk.clickName('S1', 'crash it');
  await talk.nextUntil(says.voteReported({ place: 'instance 2' }));
  await talk.nextUntil('a=z is in instances 2 and 3');
  await expect(talk.cell(/^S2, instance 2, decided: put\("a","z"\)/)).toBeVisible();
  await talk.clickName('S1', 'restart it');
  await talk.nextUntil(says.caughtUp({ server: 'S1' }));

  await talk.send('Put');
  await talk.nextUntil('sends prepare');
  await talk.clickName('S1', 'crash it');
  await talk.nextUntil(says.hole({ place: 'Instance 4' }));
  await expect(talk.cell(/^S2, instance 4, .*hole/)).toBeVisible();
  await talk.nextUntil(says.noOpFilledHole({ place: 'instance 4' }));
  await expect(talk.cell(/^S2, instance 4, decided: no-op/)).toBeVisible();

  await talk.send('Put');
  await talk.nextUntil(says.retried({ client: 'C1' }));
  await talk.clickName('S1', 'restart it');
  await talk.nextUntil(says.caughtUp({ server: 'S1' }));
  await expect(talk.cell(/^S2, Min 5/)).toBeVisible();
  expect(talk.presses).toBeLessThanOrEqual(62);
});

test('a presented run survives a reload, blanks, and returns to the sandbox where it was', async ({
  page,
}) => {
  const talk = new Lecturer(page);
  await talk.present();
  await talk.send('Put');
  await talk.nextUntil(says.nowChosen({ value: 'a=x' }));
  const position = await talk.position.inputValue();
  await talk.sessionKept();
  await page.reload();
  await expect(talk.caption).toContainText(says.nowChosen({ value: 'a=x' }));
  expect((await axe(page).analyze()).violations).toEqual([]);

  await page.keyboard.press('b');
  await talk.button('Blank screen: show the slide again').click();
  await talk.pictureChoice('Cluster').click();
  await expect(talk.server('S3, up')).toBeVisible();
  await talk.button('Exit').click();
  await expect(talk.narration).toContainText(says.nowChosen({ value: 'a=x' }));
  await expect(talk.position).toHaveValue(position);
});

for (const protocol of ['basic', 'multi', 'pmmc'])
  for (const [servers, size] of [
    [3, 18],
    [5, 15],
  ])
    test(`${servers} servers are presented in text of ${size} px: ${protocol}`, async ({
      page,
    }) => {
      const talk = new Lecturer(page);
      await talk.present(protocol, servers);
      await talk.send('Put');
      await talk.nextUntil(says.answered({ value: 'a=x' }));
      const getSmallest = (selector) =>
        page
          .locator(selector)
          .evaluateAll((all) =>
            Math.min(...all.map((one) => Number.parseFloat(getComputedStyle(one).fontSize))),
          );
      expect(await getSmallest('.presentation-caption')).toBeGreaterThanOrEqual(30);
      expect(await getSmallest('.timeline-label, .log-heading')).toBeGreaterThanOrEqual(size);
      for (const part of await page.locator('.timeline-label, .log-heading, .log-cell').all())
        await expect(part).toBeInViewport({ ratio: 0.99 });
    });

const LONG_RUN = JSON.parse(readFileSync('fixtures/releases/0aefccf7/links.json', 'utf8')).at(-1);

for (const view of ['stage', 'sandbox', 'bench'])
  test(`a run that takes many frames to replay opens whole by link, reload and Back: ${view}`, {
    tag: '@ci',
  }, async ({ page }) => {
    const talk = new Lecturer(page);
    const expectWhole = () => expect(talk.position).toHaveValue(String(LONG_RUN.event));
    await page.goto(`./#${LONG_RUN.link.replace('stage', view)}`);
    await expectWhole();
    await talk.sessionKept();
    await page.reload();
    await expectWhole();
    await page.goto('./#view=stage&scenario=introduction');
    await expect(talk.button('Slide 2')).toBeVisible();
    await page.goBack();
    await expectWhole();
    await expect(page.getByRole('alert')).toHaveCount(0);
  });

async function presentFinishedPuts(page, count = 1) {
  const talk = new Lecturer(page);
  await talk.present();
  for (let i = 0; i < count; i++) {
    await talk.send('Put');
    await talk.press(() => page.keyboard.press('End'));
    await expect(talk.caption).toContainText(says.answered());
  }
  return talk;
}

test('a what-if says what it leaves behind, and can be undone after a reload', async ({ page }) => {
  const talk = await presentFinishedPuts(page, 2);
  const laterRequest = talk.button('Go to the outcome of a=y');
  await talk.press(() => talk.button('Go to the outcome of a=x').click());
  await talk.dropInFlight(/^reply C1\.1/);
  await expect(page.locator('.toast')).toContainText('The later request stays on the old branch.');
  await page.keyboard.press('Control+z');
  await expect(laterRequest).toBeVisible();
  await page.keyboard.press('Control+y');
  await talk.sessionKept();
  await page.reload();
  await expect(talk.button('Go to the outcome of a=x')).toBeVisible();
  await expect(laterRequest).toBeHidden();
  await talk.button('Undo').click();
  await expect(laterRequest).toBeVisible();

  for (const leave of [() => page.goBack(), () => page.keyboard.press('Escape')]) {
    await expect(talk.button('Exit')).toBeVisible();
    await leave();
    await expect(talk.narration).toContainText(says.answered({ value: 'a=x' }));
    await expect(laterRequest).toBeVisible();
    await talk.button('Present').click();
  }
});

test('the clicker works after each use of the mouse, and the log keeps a keyboard’s arrows', async ({
  page,
}) => {
  const talk = await presentFinishedPuts(page);
  const getEvent = async () => Number(await talk.position.inputValue());
  const store = talk.cell(/^S1, key\/value store/);
  const menuButton = talk.button('Present');
  for (const [control, key] of [
    [store, 'PageUp'],
    [store, 'ArrowLeft'],
    [menuButton, 'PageUp'],
    [talk.position, 'ArrowUp'],
    [page.getByRole('textbox', { name: 'Value' }), 'PageUp'],
  ]) {
    await control.click();
    // The menu opens only once its code has been downloaded.
    if (control === menuButton) await expect(page.locator('.menu')).toBeVisible();
    const before = await getEvent();
    await page.keyboard.press(key);
    await expect.poll(getEvent).toBeLessThan(before);
    await expect(page.locator('.menu')).toBeHidden();
  }
  await page.getByRole('textbox', { name: 'Value' }).click();
  await talk.press(() => page.keyboard.press('Enter'));
  await page.keyboard.press('.');
  await expect(talk.button('Blank screen: show the slide again')).toBeVisible();
  await page.keyboard.press('.');

  await talk.cell(/^S1, instance 0/).focus();
  await page.keyboard.press('ArrowDown');
  await expect(talk.cell(/^S2, instance 0/)).toBeFocused();
});

test('a request goes to the server that was chosen in the sandbox', async ({ page }) => {
  const talk = new Lecturer(page);
  await page.goto('./#view=sandbox');
  await talk.button('C1 Requests and clients').click();
  await talk.button('C1 to S3').click();
  await talk.button('Present').click();
  await expect(talk.caption).toBeVisible();
  await talk.send('Put');
  await talk.nextUntil(says.replyReceived({ client: 'C1', server: 'S3' }));
});

for (const viewport of [
  { width: 1280, height: 720 },
  { width: 1366, height: 650 },
  { width: 390, height: 664 },
])
  test(`the network is partitioned beside the timeline: ${viewport.width} px`, async ({ page }) => {
    const talk = new Lecturer(page);
    await talk.present();
    await page.setViewportSize(viewport);
    await expect.poll(() => findLayoutProblems(page)).toEqual([]);
    if (viewport.width < 540) await talk.button('Controls').click();
    await talk.choose('Network', 'Partition…');
    await talk.press(() => page.getByRole('dialog').locator('[type="submit"]').click());
    await talk.withControls(() => talk.press(() => talk.choose('Network', 'Heal the network')));
    await expect(talk.panel('Timeline')).toBeVisible();
    await talk.pictureChoice('Cluster').click();
    await expect(talk.server('S3, up')).toBeVisible();
    await talk.withControls(() => expect(talk.button('Network')).toHaveCount(1));
  });

test('the dock adds a client and goes to the end, where Next is disabled', async ({ page }) => {
  const talk = new Lecturer(page);
  await talk.present();
  await talk.button('C1 Requests and clients').click();
  await talk.button('+ Client').click();
  const client = page.getByRole('combobox', { name: 'Client' });
  await expect(client).toBeVisible();
  await page.keyboard.press('Escape');
  await client.selectOption('C2');
  await talk.send('Put');
  await expect(talk.button('Next')).toBeEnabled();
  await talk.toEnd();
  await expect(talk.caption).toContainText(says.replyReceived({ client: 'C2' }));
  await expect(talk.button('Next')).toBeDisabled();
});
