import { expect, test } from '../support/test.ts';

/** For each figure of a lesson, by its heading: what its caption mentions. */
const DRAWN = {
  'course/01-first-customer': {
    'The goal': ['crashed', 'book Eve', 'cancel', 'book Joe', 'Joe'],
    'One decision': ['Ann', 'last seat: free'],
  },
  'course/14-neighbours': {
    'Two-phase commit has a veto': ['coordinator', 'voted yes', 'voted no', 'abort'],
    'A yes is binding': ['yes', 'voted yes,', 'data locked'],
    'Two-phase commit blocks': ['crashed', '× dropped', 'blocked', 'data locked'],
    'The same history in Raft': ['gap', 'term 1', 'refuses Y', 'X'],
    'The same election in Raft': ['for me?', 'I have', '★', 'W'],
    'A snapshot replaces the log': ['crashed', 'k=a', 'k=c', 'snapshot', 'k is c'],
    'State transfer': ['I need slot 1', 'slots 1–3', 'slot 4', 'key k', 'k=d✓✓ appliedk: d'],
    'Quorums that survive a liar': ['lies', 'honest', 'has 3 votes', 'has only 2 votes'],
  },
  // An earlier version of the lesson.
  'course/14-any-server-leads&slide=1': {
    'A Raft log beside a Paxos log': ['gap', 'term 1', 'term 2', 'Y', 'Z'],
    'An election in Raft': ['last term 1', 'term is 2', '★', 'W', 'Y'],
  },
};

test.use({ contextOptions: { reducedMotion: 'reduce' } });

// A diagram that is short of room silently leaves out labels, rows and slots.
for (const viewport of [
  { width: 1280, height: 720 },
  { width: 390, height: 844 },
])
  for (const [lesson, figures] of Object.entries(DRAWN))
    test(`at ${viewport.width} px the figures of ${lesson} draw what their captions mention`, async ({
      page,
    }) => {
      await page.setViewportSize(viewport);
      await page.goto(`./#view=stage&scenario=${lesson}`);
      await expect(page.getByRole('list', { name: /^Slide 1 of/ })).toBeVisible();
      for (const [name, texts] of Object.entries(figures)) {
        const heading = page.getByRole('heading', { name, exact: true });
        for (let presses = 0; presses < 30 && (await heading.count()) === 0; presses++)
          await page.keyboard.press('PageDown');
        for (const text of texts)
          await expect(page.locator('.fixed-figure'), name).toContainText(text);
      }
    });

test('the lab’s layers fit their slide, with every call', async ({ page }) => {
  await page.goto('./#playlist=replicated-store-3&slide=2');
  const figure = page.getByRole('img', { name: /^A client sends Put/ });
  for (const [width, height] of [
    [1280, 650],
    [1920, 1080],
    [1024, 768],
    [390, 664],
  ]) {
    await page.setViewportSize({ width, height });
    for (const text of [
      'Put, Append, Get',
      'duplicate table',
      'Start, Status, Done, Min, Max',
      'prepare, accept, decided',
    ])
      await expect(figure.getByText(text).first(), `${width} px`).toBeInViewport({ ratio: 0.99 });
  }
});
