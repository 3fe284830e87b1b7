import * as v from 'valibot';
import { msToMicros } from '#simulator/time';
import { scenarioToJson } from '../../format/encode.ts';
import { decodeScenario, type Scenario } from '../../format/index.ts';
import { MAX_TIME_MS, SCENARIO_ID } from '../../format/limits.ts';
import { appendPointer, ParseError, parseWithSchema } from '../../format/parseError.ts';
import * as a from '../../format/primitiveSchemas.ts';
import type { Deviation } from '../deviations.ts';
import { SHORT_DIGEST_LENGTH } from '../digests.ts';
import { MAX_RUN_EVENTS, type RunPath } from '../replay.ts';
import { listCodec, objectCodec, schemaCodec } from './compactCodecs.ts';
import { clusterEventCodec } from './eventCodec.ts';

/** Either a bundled scenario, with its digest when the link was made, or an inline scenario. */
export type LinkScenarioSource =
  { readonly id: string; readonly digest: string } | { readonly scenario: Scenario };

/** The contents of a link to a run. `S` is the type of the user's selection. */
export interface RunLink<S> {
  readonly source: LinkScenarioSource;
  /**
   * The cluster settings that differ from the scenario's. They are validated later, once the
   * scenario has been loaded.
   */
  readonly setUp: Readonly<Record<string, unknown>>;
  readonly path: RunPath;
  /** The position that the link shows, as the number of events played. */
  readonly cursor: number;
  readonly selection: S | null;
  /** Short digest of the snapshot at the cursor, used to verify the replay. */
  readonly check: string;
}

const digest = v.pipe(
  v.string('expected a digest'),
  v.regex(new RegExp(`^[0-9a-f]{${SHORT_DIGEST_LENGTH}}$`), 'expected a digest'),
);
const id = v.pipe(
  a.text(1, 200, 'the name of a scenario'),
  v.regex(SCENARIO_ID, 'expected the name of a scenario'),
);
const events = a.wholeNumber(0, MAX_RUN_EVENTS, `a number of events, 0 to ${MAX_RUN_EVENTS}`);
const record = v.custom<Record<string, unknown>>(a.isObject, 'expected an object');

const body = a.object({
  scenario: v.union(
    [v.strictTuple([id, digest]), record],
    'expected the name and the digest of a scenario, or a scenario',
  ),
  setUp: a.optional(record),
  deviations: v.array(v.unknown(), 'expected a list'),
  events,
  cursor: events,
  selection: a.optional(v.unknown()),
  check: digest,
});

/**
 * Encodes one deviation (a user action in a run). Its position is stored as `gap`, the number of
 * events since the previous deviation.
 */
const deviationCodec = objectCodec([
  ['gap', schemaCodec(events)],
  ['late', schemaCodec(a.wholeNumber(0, msToMicros(MAX_TIME_MS), 'microseconds'))],
  ['happening', clusterEventCodec],
]);
const deviationListCodec = listCodec(deviationCodec, MAX_RUN_EVENTS);
type Gap = Omit<Deviation, 'eventIndex'> & { readonly gap: number };

export function encodeLinkBody<S>({
  source,
  setUp,
  path,
  cursor,
  selection,
  check,
}: RunLink<S>): unknown {
  return {
    scenario: 'id' in source ? [source.id, source.digest] : scenarioToJson(source.scenario),
    ...(Object.keys(setUp).length > 0 && { setUp }),
    deviations: writeDeviations(path.deviations),
    events: path.length,
    cursor,
    ...(selection !== null && { selection }),
    check,
  };
}

/**
 * Validates and decodes the JSON body of a link.
 * @throws ParseError if the body is invalid
 */
export function decodeLinkBody<const S extends v.GenericSchema>(
  raw: unknown,
  selectionSchema: S,
): RunLink<v.InferOutput<S>> {
  const { scenario, setUp = {}, deviations, selection, ...rest } = parseWithSchema(body, raw, '');
  if (rest.cursor > rest.events)
    throw new ParseError('/cursor', `expected at most ${rest.events}, the number of events`);
  return {
    source: readSource(scenario),
    setUp,
    path: { deviations: readDeviations(deviations, rest.events), length: rest.events },
    cursor: rest.cursor,
    selection:
      selection === undefined ? null : parseWithSchema(selectionSchema, selection, '/selection'),
    check: rest.check,
  };
}

function readSource(raw: v.InferOutput<typeof body>['scenario']): LinkScenarioSource {
  if (Array.isArray(raw)) return { id: raw[0], digest: raw[1] };
  rejectRepeats(raw);
  const decoded = decodeScenario(JSON.stringify(raw));
  if (!decoded.ok) throw new ParseError(`/scenario${decoded.pointer}`, decoded.reason);
  return { scenario: decoded.scenario };
}

/**
 * Throws a `ParseError` if a scenario inside a link has a `repeat` step, because a few characters
 * could expand to 100,000 steps.
 */
function rejectRepeats({ script }: Readonly<Record<string, unknown>>): void {
  if (!Array.isArray(script)) return;
  const repeat = script.findIndex((step) => a.isObject(step) && Object.hasOwn(step, 'repeat'));
  if (repeat >= 0)
    throw new ParseError(
      `/scenario/script/${repeat}`,
      'expected a script with its repeats written out',
    );
}

export function writeDeviations(deviations: readonly Deviation[]): unknown {
  const gaps = deviations.map(({ eventIndex, ...rest }, i): Gap => {
    return { gap: eventIndex - ((deviations[i - 1]?.eventIndex ?? -1) + 1), ...rest };
  });
  return deviationListCodec.write(gaps);
}

/**
 * Decodes the deviations (user actions) of a link whose run has `length` events.
 * @throws ParseError if they are invalid
 */
export function readDeviations(raw: readonly unknown[], length: number): Deviation[] {
  const gaps = deviationListCodec.read(raw, '/deviations') as readonly Gap[];
  let eventIndex = -1;
  return gaps.map(({ gap, ...rest }, i) => {
    eventIndex += 1 + gap;
    if (eventIndex >= length)
      throw new ParseError(appendPointer('/deviations', i), 'expected it before the last event');
    return { eventIndex, ...rest };
  });
}
