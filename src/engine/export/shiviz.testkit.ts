import { groupBy } from '#testing/engine/export/runs.testkit';

// A validator written from ShiViz's rules (DistributedClocks/shiviz: the parser, the timestamps and
// the graph). It reports errors in the order ShiViz would find them.

export interface LoggedEvent {
  readonly event: string;
  readonly host: string;
  readonly clock: ReadonlyMap<string, number>;
}

type Log = readonly LoggedEvent[];

/**
 * Parses a file as ShiViz does on upload. The file has the regular expression for events, then the
 * delimiter between runs, then the log.
 * @throws Error if the file is malformed or has several runs
 */
export function parseShiViz(file: string): Log {
  const [parser = '', delimiter = '', ...lines] = file.split('\n');
  if (delimiter !== '') throw new Error('this validator knows one run a file');
  const events: LoggedEvent[] = [];
  for (const { groups } of lines.join('\n').trim().matchAll(new RegExp(parser, 'gm'))) {
    const { event, host, clock } = groups ?? {};
    if (event === undefined || host === undefined || clock === undefined)
      throw new Error('the parser has no groups event, host and clock');
    events.push({ event, host, clock: clockOf(clock) });
  }
  if (events.length === 0) throw new Error('the parser captures no event');
  return events;
}

function clockOf(text: string): Map<string, number> {
  const clock = Object.entries(JSON.parse(text) as object) as [string, unknown][];
  for (const [host, time] of clock)
    if (!Number.isInteger(time)) throw new Error(`no time of ${host}: ${time}`);
  // Entries of 0 count as none.
  return new Map((clock as [string, number][]).filter(([, time]) => time !== 0));
}

export function findShiVizErrors(log: Log): string[] {
  const byHost = groupBy(log, ({ host }) => host);
  return [
    ...log.flatMap(({ host, clock }) => (clock.has(host) ? [] : [`${host} is missing`])),
    ...[...byHost].flatMap(([host, events]) => stepsOf(host, events)),
    ...log.flatMap((event) => strangersIn(event, byHost)),
    ...log.flatMap((event) => intransitive(event, byHost)),
  ];
}

/**
 * Returns an error message if a host's own entry in its vector clocks does not start at 1 and
 * increase by 1 with each event.
 */
function stepsOf(host: string, events: Log): string[] {
  const times = events.map(({ clock }) => clock.get(host) ?? 0).sort((a, b) => a - b);
  const wrong = times.findIndex((time, i) => time !== i + 1);
  return wrong < 0 ? [] : [`event ${wrong + 1} of ${host} has time ${times[wrong]}`];
}

/**
 * Returns an error message for each entry in an event's vector clock that names an unknown host, or
 * a time that its host never reached.
 */
function strangersIn({ event, clock }: LoggedEvent, byHost: ReadonlyMap<string, Log>): string[] {
  return [...clock].flatMap(([host, time]) => {
    const count = byHost.get(host)?.length;
    if (count === undefined) return [`${event}: unknown host ${host}`];
    return time < 1 || time > count ? [`${event}: ${host} has no time ${time}`] : [];
  });
}

/**
 * Returns an error message wherever an event's vector clock breaks transitivity. If the clock
 * includes another host's event, it must also include everything in that event's clock.
 */
function intransitive(
  { event, host, clock }: LoggedEvent,
  byHost: ReadonlyMap<string, Log>,
): string[] {
  return [...clock].flatMap(([other, time]) => {
    const cause = byHost.get(other)?.find((candidate) => candidate.clock.get(other) === time);
    if (!cause || other === host) return [];
    const beyond = [...cause.clock].filter(([name, known]) => (clock.get(name) ?? 0) < known);
    return beyond.map(([name]) => `${event}: knows ${other} but not what it knew of ${name}`);
  });
}

/** Whether event `a` happened before event `b`, according to their vector clocks. */
export function happenedBefore(a: LoggedEvent, b: LoggedEvent): boolean {
  return a !== b && [...a.clock].every(([host, time]) => (b.clock.get(host) ?? 0) >= time);
}
