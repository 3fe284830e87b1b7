import type { Page } from '@playwright/test';

const say = (text: string, machines?: string): object => ({
  say: { text, show: ['timeline', 'log'], machines },
});
const deliver = (kind: string): object => ({ deliver: { kind } });

/** Each slide ends with an event that its caption is not about. */
const LESSON = {
  format: 'paxoscope/1',
  title: 'Three machines',
  cluster: { protocol: 'basic', peers: 3 },
  playback: { speed: 0.1, step: 'beats' },
  script: [
    { start: { peer: 'S1', seq: 0, value: 'apple' } },
    say('S1 proposes apple.'),
    deliver('prepare'),
    deliver('prepare'),
    say('The acceptors promise.', 'S2'),
    deliver('promise'),
    deliver('promise'),
    say('The proposer asks for votes.', 'S1'),
    deliver('accept'),
    deliver('accept'),
    deliver('accepted'),
    deliver('accepted'),
    say('A majority accepted apple.', 'S1'),
    say('So S1’s learner knows the decision.', 'S1'),
  ],
};

/** Presents a lesson whose slides, except for the first, have the key `machines`. */
export async function openMachinesLesson(page: Page): Promise<void> {
  await page.goto('./#view=sandbox');
  await page.locator('input[type="file"]').setInputFiles({
    name: 'machines.json',
    mimeType: 'application/json',
    buffer: Buffer.from(JSON.stringify(LESSON)),
  });
  await page.getByText('Slide 1 of 5').waitFor({ state: 'attached' });
  await page.getByRole('button', { name: 'Present', exact: true }).click();
  await page.locator('.presentation-caption', { hasText: 'S1 proposes' }).waitFor();
}
