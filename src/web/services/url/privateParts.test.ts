import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { getSlides } from '#engine/history/slides';
import { digestSnapshot } from '#engine/scenario/sharing/digests';
import { createEmptySlide } from '#engine/session/drafts/editDraft';
import { setDraftSlide } from '#engine/session/drafts/setDraftStop';
import { openTestPage } from '#testing/web/startup/createPageSession.testkit';
import { getEmbedChoices } from '../../dialogs/share/embedSnippet.ts';
import { openEditor } from '../layout.ts';
import { encodePlaceLink } from './placeLink.ts';
import { hasBundledSlides, hasPrivateParts } from './privateParts.ts';

const SECRET = 'This is exam question 3.';

/** A bundled exercise as a user's own file, with a note of their own. */
function readOwnExercise() {
  const file = JSON.parse(readFileSync('public/scenarios/course/06-holes-exercise.json', 'utf8'));
  file.script.find(({ say }) => say).say.notes = SECRET;
  return file;
}

async function openOwn(file, address = 'view=stage') {
  const page = await openTestPage(address);
  await page.session.scenarios.openText(JSON.stringify(file));
  return page;
}

async function writeLesson(view) {
  const page = await openTestPage('view=sandbox');
  const { draft, record, layout } = page.session;
  const slide = { ...createEmptySlide([], 0), text: 'Look.', notes: SECRET };
  draft.setState(setDraftSlide(null, record.getCaptionedBranch(), slide), true);
  if (view === 'write') openEditor(layout);
  return page;
}

const openPlaylist = (beats) => openOwn({ format: 'paxoscope-order/1', title: 'Mine', beats });

const MATERIAL = {
  'an exercise': () => openOwn(readOwnExercise()),
  'a lesson in the editor': () => writeLesson('write'),
  'a draft in the sandbox': () => writeLesson('sandbox'),
  'a playlist’s own notes': () =>
    openPlaylist([{ scenario: 'course/06-holes', beat: 1, notes: SECRET }]),
  'an exercise in a playlist': () => openPlaylist([{ scenario: readOwnExercise() }]),
};

/** Everything that a recipient gets from the link, and from each embed that carries the material. */
async function receive(session) {
  const { hash } = encodePlaceLink(session);
  const embeds = (await getEmbedChoices(session)).map(({ options }) => options);
  const addresses = [hash.slice(1), ...embeds.filter((one) => /(order|run)=/.test(one))];
  const received = [];
  for (const address of addresses) {
    const { session: other, state } = await openTestPage(address);
    expect(state().problem).toBeNull();
    const slides = other.order.getState()?.slides ?? [];
    const scenarios = [state(), ...slides].flatMap(({ scenario, id, scenarioId }) =>
      scenario && !id && !scenarioId ? scenario : [],
    );
    received.push(JSON.stringify([scenarios, slides.map(({ notes }) => notes)]));
  }
  return received;
}

test.each(Object.keys(MATERIAL))('%s leaves with its notes only on request', async (name) => {
  const { session } = await MATERIAL[name]();
  expect(hasPrivateParts(session)).toBe(true);
  const unasked = await receive(session);
  expect(unasked.length).toBeGreaterThan(1);
  for (const text of unasked) expect(text).not.toMatch(/exam question|"solution"|"decoys"/);

  session.sharing.includesPrivateParts.setState(true);
  const [link, embed] = await receive(session);
  expect(link).toContain(SECRET);
  expect(embed).toContain(SECRET);
  if (name.includes('exercise')) expect(link).toContain('"solution"');
});

test('a link without the notes opens the same state and slides', async () => {
  const { session, state } = await openOwn(readOwnExercise());
  const other = await openTestPage(encodePlaceLink(session).hash.slice(1));
  expect(digestSnapshot(other.state().snapshot)).toBe(digestSnapshot(state().snapshot));
  const listTexts = ({ scenario }) => getSlides(scenario).map(({ text }) => text);
  expect(listTexts(other.state())).toEqual(listTexts(state()));
  expect(hasPrivateParts(other.session)).toBe(false);
});

test('the request ends with the material, and the saved session keeps everything', async () => {
  let saved = null;
  const tabState = { load: () => saved, save: (text) => (saved = text), onIdle: () => {} };
  const { session } = await openTestPage('view=stage', { tabState });
  session.sharing.includesPrivateParts.setState(true);
  await session.scenarios.openText(JSON.stringify(readOwnExercise()));
  expect(session.sharing.includesPrivateParts.getState()).toBe(false);
  session.sharing.saveNow();
  const { state } = await openTestPage('view=stage', { tabState });
  expect(JSON.stringify(state().scenario)).toContain(SECRET);
  expect(state().scenario.challenge.solution).toBeDefined();
});

test.each(['scenario=course/06-holes', 'scenario=bugs/apply-over-holes'])(
  'the notes of %s are not private',
  async (address) => {
    const { session } = await openTestPage(`view=stage&${address}`);
    expect([hasBundledSlides(session), hasPrivateParts(session)]).toEqual([true, false]);
  },
);
