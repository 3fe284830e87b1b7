import * as v from 'valibot';
import { parseScenario } from './decode';
import { scenarioToJson } from './encode';
import { MAX_SCRIPT_STEPS } from './limits';
import { describeJsonValue, ParseError, parseWithSchema } from './parseError';
import { isObject, object, optional, prose, text, title, wholeNumber } from './primitiveSchemas';
import { parseUntrustedJson } from './safeJson';
import type { Scenario } from './types';

export const PLAYLIST_FORMAT = 'paxoscope-order/1';
const MAX_SLIDES = 500;

export interface PlaylistSlide {
  /** The id of a bundled scenario, or an inline scenario. */
  readonly scenario: string | Scenario;
  /** 1-based slide number. */
  readonly beat: number;
  /** Speaker notes that replace the scenario's own. */
  readonly notes?: string;
}

/** Slides from several scenarios, arranged for a lecture. */
export interface Playlist {
  readonly title: string;
  readonly beats: readonly PlaylistSlide[];
}

export type DecodePlaylistResult =
  | { readonly ok: true; readonly order: Playlist }
  | { readonly ok: false; readonly pointer: string; readonly reason: string };

const SCENARIO = 'expected the id of a scenario that comes with the page, or a whole scenario';

/** Validated later by the scenario decoder. */
export const inlineScenarioSchema = v.record(v.string(), v.unknown());

const playlistSlideSchema = object({
  scenario: v.pipe(
    v.union([text(1, 200, 'the id of a scenario'), inlineScenarioSchema], SCENARIO),
    v.description('The id of a scenario that comes with the page, or a whole scenario.'),
  ),
  beat: v.pipe(
    wholeNumber(1, MAX_SCRIPT_STEPS, 'the number of a beat, from 1'),
    v.description('Which of its beats, from 1.'),
  ),
  notes: optional(v.pipe(prose, v.description('For whoever tells it.'))),
});

export const playlistFileSchema = object({
  $schema: optional(v.pipe(prose, v.description('Where an editor finds the schema.'))),
  format: v.pipe(
    v.literal(PLAYLIST_FORMAT, `expected "${PLAYLIST_FORMAT}"`),
    v.description('This version of the format.'),
  ),
  title: v.pipe(title, v.description('What the lecture is called.')),
  beats: v.pipe(
    v.array(playlistSlideSchema, 'expected a list of beats'),
    v.minLength(1, 'expected at least one beat'),
    v.maxLength(MAX_SLIDES, `expected at most ${MAX_SLIDES} beats`),
    v.description('What is told, in order.'),
  ),
});

/**
 * Like the scenario decoder, it limits size, validates strictly, evaluates nothing and never
 * throws.
 */
export function decodePlaylist(input: string): DecodePlaylistResult {
  try {
    return { ok: true, order: parsePlaylist(parseUntrustedJson(input)) };
  } catch (error) {
    if (error instanceof ParseError)
      return { ok: false, pointer: error.pointer, reason: error.reason };
    throw error;
  }
}

function parsePlaylist(raw: unknown): Playlist {
  if (isObject(raw) && raw.format !== PLAYLIST_FORMAT)
    throw new ParseError(
      '/format',
      `expected "${PLAYLIST_FORMAT}", found ${describeJsonValue(raw.format)}`,
    );
  const { title, beats: slides } = parseWithSchema(playlistFileSchema, raw, '');
  const known = new Map<string, Scenario>();
  let steps = 0;

  /** Identical inline scenarios share one object, so that their slides play in sequence. */
  function scenarioAt(written: Readonly<Record<string, unknown>>, pointer: string): Scenario {
    const key = JSON.stringify(written);
    const found = known.get(key) ?? readAt(written, pointer);
    if (!known.has(key)) steps += found.script.length;
    if (steps > MAX_SCRIPT_STEPS)
      throw new ParseError(
        pointer,
        `the scenarios have more than ${MAX_SCRIPT_STEPS} steps together`,
      );
    known.set(key, found);
    return found;
  }

  return {
    title,
    beats: slides.map(({ scenario, ...rest }, i) => ({
      ...rest,
      scenario:
        typeof scenario === 'string' ? scenario : scenarioAt(scenario, `/beats/${i}/scenario`),
    })),
  };
}

function readAt(raw: unknown, pointer: string): Scenario {
  try {
    return parseScenario(raw);
  } catch (error) {
    if (error instanceof ParseError) throw new ParseError(pointer + error.pointer, error.reason);
    throw error;
  }
}

/** Writes one slide per line. */
export function encodePlaylist({ title, beats: slides }: Playlist): string {
  const lines = slides.map(({ scenario, beat: slide, notes }) =>
    JSON.stringify({
      scenario: typeof scenario === 'string' ? scenario : scenarioToJson(scenario),
      beat: slide,
      ...(notes === undefined ? {} : { notes }),
    }),
  );
  const head = `{\n  "format": "${PLAYLIST_FORMAT}",\n  "title": ${JSON.stringify(title)},`;
  return `${head}\n  "beats": [\n    ${lines.join(',\n    ')}\n  ]\n}\n`;
}
