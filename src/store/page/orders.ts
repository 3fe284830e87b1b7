import { whenLoaded } from '../../base/lazy';
import type { Scenario } from '../../scenarios/format';
import {
  decodeOrder,
  encodeOrder,
  type Order,
  type OrderedBeat,
} from '../../scenarios/format/order';
import { loadFor } from '../../scenarios/loadFor';
import { whyNot } from '../../scenarios/run';
import { digestOfScenario } from '../../scenarios/share/fingerprints';
import { decodeOrderLink } from '../../scenarios/share/link/order';
import { beatsOf, steppingOf } from '../session/beats';
import type { Problem } from '../session/state';
import type { Loaded } from './catalogue';
import type { KeptOrder, Programme, ToldBeat } from './inOrder';
import type { PageSession } from './pageSession';

/** Running orders: read, written, opened, changed and kept. Few visits need it, so it is loaded when they do. */

type Read = { readonly programme: Programme } | { readonly problem: Problem };
type LoadScenario = (id: string) => Promise<Loaded>;

/** From untrusted text; a refusal names the place and the reason. */
export async function readOrder(text: string, load: LoadScenario): Promise<Read> {
  const decoded = await whenLoaded(() => decodeOrder(text));
  if (!decoded.ok) return refuse(decoded.pointer, decoded.reason);
  const { title, beats } = decoded.order;
  const known = new Map<string | Scenario, Loaded>();
  const told: ToldBeat[] = [];
  for (const [i, { scenario, beat, notes }] of beats.entries()) {
    const loaded = known.get(scenario) ?? (await scenarioOf(scenario, load));
    known.set(scenario, loaded);
    if ('problem' in loaded)
      return refuse(`/beats/${i}/scenario${loaded.problem.title}`, loaded.problem.reason);
    const last = beatsOf(loaded.scenario).length;
    if (beat > last) return refuse(`/beats/${i}/beat`, tooFar(loaded.scenario.title, last, beat));
    told.push({
      scenario: loaded.scenario,
      id: typeof scenario === 'string' ? scenario : null,
      beat: beat - 1,
      ...(notes === undefined ? {} : { notes }),
    });
  }
  return { programme: { title, beats: told } };
}

const refuse = (pointer: string, reason: string): { problem: Problem } => ({
  problem: {
    title: 'This running order cannot be opened',
    reason: pointer ? `${pointer}: ${reason}` : reason,
  },
});

const tooFar = (title: string, last: number, beat: number) =>
  last === 0
    ? `“${title}” tells nothing: it has no beats`
    : `expected a beat of “${title}”, 1 to ${last}, found ${beat}`;

/** A problem's title is the place inside of the scenario. */
async function scenarioOf(written: OrderedBeat['scenario'], load: LoadScenario): Promise<Loaded> {
  if (typeof written !== 'string') {
    await loadFor(written.cluster);
    const refusal = whyNot(written);
    return refusal
      ? { problem: { title: refusal.pointer, reason: refusal.reason } }
      : { scenario: toldInBeats(written) };
  }
  const loaded = await load(written);
  if ('scenario' in loaded) return { scenario: toldInBeats(loaded.scenario) };
  return { problem: { title: '', reason: `there is no scenario "${written.slice(0, 80)}" here` } };
}

/** All beats of a story that comes with the page, to choose from; of one that is told already, the very same. */
export async function storyNamed(
  { scenarios }: PageSession,
  { beats }: Programme,
  id: string,
): Promise<readonly ToldBeat[]> {
  const told = beats.find((one) => one.id === id)?.scenario;
  const loaded = told ? { scenario: told } : await scenarioOf(id, scenarios.load);
  if ('problem' in loaded) return [];
  const { scenario } = loaded;
  return beatsOf(scenario).map((_, beat) => ({ scenario, id, beat }));
}

/** In an order every scenario is told from beat to beat, whatever it is stepped by alone. */
function toldInBeats(scenario: Scenario): Scenario {
  if (steppingOf(scenario) === 'beats') return scenario;
  return { ...scenario, playback: { speed: 0.1, ...scenario.playback, step: 'beats' } };
}

/** The text of the file. */
export function writeOrder({ title, beats }: Programme): string {
  const order: Order = {
    title,
    beats: beats.map(({ scenario, id, beat, notes }) => ({
      scenario: id ?? scenario,
      beat: beat + 1,
      ...(notes === undefined ? {} : { notes }),
    })),
  };
  return encodeOrder(order);
}

/** What the stage tells: the running order or, while there is none, the present story from its first beat to its last. */
export async function programmeOf({ order, store, scenarios }: PageSession): Promise<Programme> {
  const present = order.getState();
  if (present) return present;
  const { scenario, scenarioId } = store.getState();
  const id =
    scenarioId && (await isAsItCame(scenario, scenarioId, scenarios.load)) ? scenarioId : null;
  return {
    title: scenario.title,
    beats: beatsOf(scenario).map((_, beat) => ({ scenario, id, beat })),
  };
}

/** Another seed or protocol makes it another scenario, which has to be written out. */
async function isAsItCame(scenario: Scenario, id: string, load: LoadScenario): Promise<boolean> {
  const loaded = await load(id);
  return 'scenario' in loaded && digestOfScenario(loaded.scenario) === digestOfScenario(scenario);
}

/** Tells this from one of its beats on. */
export function tell(session: PageSession, programme: Programme, at = 0): void {
  session.order.setState({ ...programme, at, file: writeOrder(programme) }, true);
  session.layout.setState({ view: 'stage' });
  session.telling.goToBeat(at);
}

/** Goes on with a changed order where it stood or, where that beat is gone, near it. What was a story becomes an order. */
export function change({ order, store, telling }: PageSession, programme: Programme): void {
  const present = order.getState();
  const { scenario, story } = store.getState();
  const was = present?.at ?? Math.max(0, story.beat);
  const here = present ? present.beats[was] : { scenario, beat: was };
  const there = programme.beats.findIndex((one) => isSameBeat(one, here));
  const at = there < 0 ? Math.min(was, programme.beats.length - 1) : there;
  order.setState({ ...programme, at, file: writeOrder(programme) }, true);
  if (there < 0) telling.goToBeat(at);
}

const isSameBeat = (
  one: ToldBeat,
  other: Pick<ToldBeat, 'scenario' | 'beat'> | undefined,
): boolean => one.scenario === other?.scenario && one.beat === other.beat;

/** Opens what a file, a paste or a link brought; a bad one is reported, and nothing on screen is lost. */
export async function openOrder(
  session: PageSession,
  text: string,
  visit = (open: () => void) => open(),
): Promise<void> {
  const read = await readOrder(text, session.scenarios.load);
  if ('problem' in read) session.notices.report(read.problem);
  else visit(() => tell(session, read.programme));
}

export async function openOrderLink(session: PageSession, link: string): Promise<void> {
  const decoded = await decodeOrderLink(link);
  if (decoded.ok) await openOrder(session, decoded.file);
  else session.notices.report(refuse(decoded.pointer, decoded.reason).problem);
}

/**
 * Brings an order back after a reload, when the run is there again.
 * @returns whether it could be
 */
export async function resumeOrder(session: PageSession, { file, at }: KeptOrder): Promise<boolean> {
  const read = await readOrder(file, session.scenarios.load);
  if ('problem' in read) return false;
  const { scenario, story } = session.store.getState();
  const digest = steppingOf(scenario) === 'beats' ? digestOfScenario(scenario) : null;
  const beats = read.programme.beats.map((one) =>
    digestOfScenario(one.scenario) === digest ? { ...one, scenario } : one,
  );
  const here = beats[at];
  session.order.setState({ ...read.programme, beats, file, at }, true);
  // A detour is kept, and so is what was done on the bench.
  const isThere =
    here?.scenario === scenario && (story.leftAt !== null || story.beat === here.beat);
  if (!isThere) session.telling.goToBeat(at);
  return true;
}
