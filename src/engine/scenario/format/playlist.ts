import * as v from 'valibot';
import { FIGURE_NAMES } from '../course/types.ts';
import { parseScenario } from './decode.ts';
import { scenarioToJson } from './encode.ts';
import { MAX_SCRIPT_STEPS } from './limits.ts';
import { describeJsonValue, ParseError, parseWithSchema } from './parseError.ts';
import {
  isObject,
  object,
  optional,
  proseSchema,
  text,
  title,
  wholeNumber,
} from './primitiveSchemas.ts';
import { parseUntrustedJson } from './safeJson.ts';
import type { Scenario } from './types.ts';

export const PLAYLIST_FORMAT = 'paxoscope-order/1';
export const MAX_PLAYLIST_SLIDES = 500;

/** A playlist entry that shows one slide of a scenario, or all of its slides. */
export interface ScenarioEntry {
  /** The id of a bundled scenario, or an inline scenario. */
  readonly scenario: string | Scenario;
  /**
   * The number of the slide to show, counting from 1. If it is omitted, all of the scenario's
   * slides are shown.
   */
  readonly beat?: number;
  /** Speaker notes that replace the scenario's own. */
  readonly notes?: string;
}

export type TextEntry = v.InferOutput<typeof textEntrySchema>;

export type PlaylistEntry =
  ScenarioEntry | TextEntry | v.InferOutput<typeof lessonEntrySchema | typeof titleEntrySchema>;

/** Slides from several scenarios, arranged for a lecture. */
export interface Playlist {
  readonly title: string;
  readonly beats: readonly PlaylistEntry[];
}

export type DecodePlaylistResult =
  | { readonly ok: true; readonly order: Playlist }
  | { readonly ok: false; readonly pointer: string; readonly reason: string };

const SCENARIO =
  'expected the id of a scenario that comes with the page, a whole scenario, or a number in "scenarios"';

/**
 * The schema of a whole scenario inside a playlist. It accepts any object, because the scenario
 * decoder validates the contents later.
 */
export const inlineScenarioSchema = v.record(v.string(), v.unknown());

const notes = optional(
  v.pipe(
    proseSchema,
    v.description('Speaker notes. An entry with several slides has them on its first.'),
  ),
);
const markdown = v.pipe(
  proseSchema,
  v.description('Paragraphs and lists ("- " or "1. "), with **bold**, *emphasis* and `code`.'),
);

const scenarioEntrySchema = object({
  scenario: v.pipe(
    v.union(
      [
        text(1, 200, 'the id of a scenario'),
        inlineScenarioSchema,
        wholeNumber(1, MAX_PLAYLIST_SLIDES, 'a number in "scenarios", from 1'),
      ],
      SCENARIO,
    ),
    v.description(
      'The id of a scenario that comes with the page, a whole scenario, or its number in "scenarios", from 1.',
    ),
  ),
  beat: optional(
    v.pipe(
      wholeNumber(1, MAX_SCRIPT_STEPS, 'a slide number, from 1'),
      v.description('Which of its slides, from 1. Leave it out for all of them.'),
    ),
  ),
  notes,
});

const lessonEntrySchema = object({
  lesson: v.pipe(
    text(1, 200, 'the id of a course lesson'),
    v.description('A lesson of the course, by its id.'),
  ),
  only: optional(
    v.pipe(
      v.picklist(['title', 'recap'], 'expected "title" or "recap"'),
      v.description('Shows only this slide of the lesson.'),
    ),
  ),
  notes,
});

const titleEntrySchema = object({
  title: v.pipe(title, v.description('Makes this a title slide.')),
  text: optional(markdown),
  notes,
});

const textEntrySchema = object({
  heading: optional(title),
  text: markdown,
  figure: optional(
    v.pipe(
      v.picklist(FIGURE_NAMES, `expected a figure of the course: ${FIGURE_NAMES.join(', ')}`),
      v.description('A figure of the course. It fills the slide, and the text is its caption.'),
    ),
  ),
  notes,
});

const createFileSchema = <S extends v.GenericSchema>(entry: S) =>
  object({
    $schema: optional(v.pipe(proseSchema, v.description('Where an editor finds the schema.'))),
    format: v.pipe(
      v.literal(PLAYLIST_FORMAT, `expected "${PLAYLIST_FORMAT}"`),
      v.description('This version of the format.'),
    ),
    title: v.pipe(title, v.description('What the lecture is called.')),
    beats: v.pipe(
      v.array(entry, 'expected a list of slides'),
      v.minLength(1, 'expected at least one slide'),
      v.maxLength(MAX_PLAYLIST_SLIDES, `expected at most ${MAX_PLAYLIST_SLIDES} slides`),
      v.description('The slides, in order.'),
    ),
    scenarios: optional(
      v.pipe(
        v.array(inlineScenarioSchema, 'expected a list of scenarios'),
        v.description('Whole scenarios, which the slides name by number.'),
      ),
    ),
  });

export const playlistFileSchema = createFileSchema(
  v.union([scenarioEntrySchema, lessonEntrySchema, titleEntrySchema, textEntrySchema]),
);

/**
 * Returns the schema for a playlist entry, chosen by the keys that the entry has. This gives more
 * precise errors than trying all four schemas.
 */
function getEntrySchema(entry: unknown) {
  const has = (key: string) => isObject(entry) && key in entry;
  if (has('scenario')) return scenarioEntrySchema;
  if (has('lesson')) return lessonEntrySchema;
  if (has('title')) return titleEntrySchema;
  return has('text') || has('heading') || has('figure') ? textEntrySchema : scenarioEntrySchema;
}

/**
 * Parses and validates the text of a playlist file. Like the scenario decoder, it limits size,
 * validates strictly, evaluates nothing and never throws.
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
  const file = parseWithSchema(createFileSchema(v.lazy(getEntrySchema)), raw, '');
  const known = new Map<string, Scenario>();
  let steps = 0;

  /**
   * Parses an inline scenario. Identical inline scenarios return the same object, so that their
   * slides play in sequence as one run.
   */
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

  const listed = (file.scenarios ?? []).map((one, i) => scenarioAt(one, `/scenarios/${i}`));

  function resolve(
    written: v.InferOutput<typeof scenarioEntrySchema>['scenario'],
    pointer: string,
  ): string | Scenario {
    if (typeof written === 'string') return written;
    const found = typeof written === 'number' ? listed[written - 1] : scenarioAt(written, pointer);
    if (!found) throw new ParseError(pointer, `"scenarios" has no number ${written}`);
    return found;
  }

  return {
    title: file.title,
    beats: file.beats.map((entry, i) =>
      'scenario' in entry
        ? { ...entry, scenario: resolve(entry.scenario, `/beats/${i}/scenario`) }
        : entry,
    ),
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

/**
 * Serializes a playlist with one entry per line. An inline scenario is written only once, however
 * many of its slides are used.
 */
export function encodePlaylist({ title, beats: entries }: Playlist): string {
  const scenarios: Scenario[] = [];
  const beats = entries.map((entry) => {
    if (!('scenario' in entry) || typeof entry.scenario === 'string') return entry;
    if (!scenarios.includes(entry.scenario)) scenarios.push(entry.scenario);
    return { ...entry, scenario: scenarios.indexOf(entry.scenario) + 1 };
  });
  const lines = [
    `"format": "${PLAYLIST_FORMAT}"`,
    `"title": ${JSON.stringify(title)}`,
    `"beats": ${formatList(beats)}`,
  ];
  if (scenarios.length > 0) lines.push(`"scenarios": ${formatList(scenarios.map(scenarioToJson))}`);
  return `{\n  ${lines.join(',\n  ')}\n}\n`;
}

const formatList = (items: readonly unknown[]): string =>
  `[\n    ${items.map((item) => JSON.stringify(item)).join(',\n    ')}\n  ]`;
