/*
 * Checks the titles and headings of generated comparisons. It reads the sentences as a person would,
 * and checks them against the runs' events, which it replays with the simulator alone.
 */

import { range } from 'd3-array';
import { expect } from 'vitest';
import { getSlotFacts } from '#protocols/api/historyVariables';
import { getNodeKvState } from '#protocols/registry/serverQueries';
import { getLogEntryLabel } from '#protocols/shared/valueLabels';
import { formatAddress } from '#simulator/address';
import { testSeeds } from '#testing/engine/scenario/seeds.testkit';
import { generateRunToCompare, RUN_KINDS } from '#testing/engine/session/comparison.testkit';
import { createRun } from '../../scenario/run.ts';

const listEvents = ({ records, length }) => range(1, length + 1).map((at) => records.eventAt(at));

/** Returns a run's last snapshot, what was done in it, and the snapshot long after its end. */
function replay({ end }) {
  const run = createRun(end.scenario, { lenient: true });
  const deeds = [];
  const sent = [];
  let snapshot = run.initial;
  for (const event of listEvents(end)) {
    const { wires, held } = snapshot.world;
    const wire = [...wires, ...held].find(({ id }) => id === event.wire);
    const subjects = event.nodes ?? [wire?.from ?? event.link?.from ?? event.node];
    if (!['deliver', 'fire', 'wait', 'rules'].includes(event.type))
      for (const subject of subjects)
        deeds.push({ ...event, subject: subject ? formatAddress(subject) : '', sent: [...sent] });
    const { state, record } = run.step(snapshot, event);
    sent.push(...record.posted.map((one) => one.wire));
    snapshot = state;
  }
  let later = snapshot;
  const isScripted = end.scenario.script.length > 0 && end.lesson.leftAtEvent === null;
  for (let count = 0; count < 500; count++) {
    const event = isScripted ? run.next(later) : run.nextUnscripted(later);
    if (event) later = run.step(later, event, []).state;
  }
  const hasBug = [end.scenario.cluster, ...listEvents(end)].some(({ broken }) => broken?.length);
  return { snapshot, later, deeds, hasBug };
}

/** The words by which a title names each type of event. */
const VERBS = {
  crash: /\bcrash(es)?\b|lose its disk/,
  restart: /\brestarts?\b/,
  drop: /dropped/,
  hold: /held|delayed/,
  release: /released|delayed/,
  duplicate: /duplicated/,
  pause: /suspended/,
  resume: /\bresumes?\b/,
  partition: /partitioned/,
  heal: /network .*healed/,
  cut: /\bcut\b/,
  mend: /link.*healed/,
  weather: /network conditions/,
  timeouts: /timeouts/,
  slow: /slows? down/,
  speedUp: /speeds? up/,
  call: /^C\d (does not )?(send|queue|turn)|further requests are|^S\d (does not )?proposes? /,
};
const MESSAGE_KINDS = {
  prepare: /prepare|p1a/,
  accept: /^accept$|p2a/,
  promise: /promise|p1b/,
  reply: /^reply$/,
};
const SERVER_EVENTS = ['crash', 'restart', 'pause', 'resume'];
const isNegated = (clause) => /\b(does|do|is|are) not\b|no such/.test(clause);
const namesNobody = (clause) => /^(\d|the)/i.test(clause);
const listNamed = (clause) =>
  clause.split(/ (?:is|are|does|do|crash|restart|resume)/)[0].match(/[SC]\d/g) ?? [];
const select = ({ deeds }, type, subject?) =>
  deeds.filter((one) => one.type === type && (subject === undefined || one.subject === subject));
const listTimes = (deeds) => deeds.map(({ at }) => at);
const listKinds = ({ deeds }) => deeds.map(({ type, subject }) => `${type} ${subject}`).sort();

/** Checks what a clause says of one server's crashes, restarts and the like, in this run and the other. */
function checkServerClause(clause, here, there) {
  if (!/as event|it sends|disk/.test(clause))
    expect(listTimes(here), clause).not.toEqual(listTimes(there));
  if (isNegated(clause) && !/again|ms|disk/.test(clause)) expect(here, clause).toEqual([]);
  const ms = /at ([\d\s]+)\sms/.exec(clause)?.[1].replace(/\s/g, '');
  const times = listTimes(isNegated(clause) ? there : here).map((at) => Math.floor(at / 1000));
  if (ms) expect(times, clause).toContain(Number(ms));
  const [, order, noun] =
    /(before|after) it sends its (prepare|accept|promise|reply)$/.exec(clause) ?? [];
  const hasSent = ({ sent, node }) =>
    sent.some(({ from, message }) => from === node && MESSAGE_KINDS[noun].test(message.kind));
  if (order) expect(here.map(hasSent), clause).toContain(order === 'after');
}

function checkClause(clause, own, other) {
  const types = Object.keys(VERBS).filter((type) => VERBS[type].test(clause));
  expect(types, clause).not.toEqual([]);
  for (const type of types) {
    const named = listNamed(clause).slice(0, SERVER_EVENTS.includes(type) ? undefined : 1);
    for (const subject of namesNobody(clause) ? [undefined] : named) {
      const [here, there] = [select(own, type, subject), select(other, type, subject)];
      const count = isNegated(clause) ? there.length - here.length : here.length;
      expect(count, clause).toBeGreaterThanOrEqual(Number(/^\d+/.exec(clause)?.[0] ?? 1));
      if (SERVER_EVENTS.includes(type)) checkServerClause(clause, here, there);
    }
  }
}

function checkTitle(title, own, other, isReplay) {
  const clauses = title
    .replace(/^As scripted:? ?/, '')
    .replace(/\(.*?\)/g, '')
    .split('; ')
    .filter(Boolean);
  expect(/with the bug/i.test(title) && !own.hasBug).toBe(false);
  if (own.hasBug !== other.hasBug)
    expect(title).toMatch(own.hasBug ? /^With the bug “/ : /^Without the bug/);
  for (const clause of clauses) {
    if (clause === 'The same actions') expect(listKinds(own)).toEqual(listKinds(other));
    else if (!/^with(out)? the bug|^and \d+ more$/i.test(clause)) checkClause(clause, own, other);
  }

  if (/; and \d+ more$/.test(title)) return;
  for (const { type, subject } of own.deeds) {
    const [here, there] = [own, other].map((run) => listTimes(select(run, type, subject)));
    const isMoved =
      !isReplay && SERVER_EVENTS.includes(type) && here.some((at) => !there.includes(at));
    if (here.length <= there.length && !isMoved) continue;
    const mentions = clauses.filter((one) => VERBS[type].test(one) && !isNegated(one));
    expect(
      mentions.some((one) => namesNobody(one) || one.includes(subject)),
      `${type} ${subject}`,
    ).toBe(true);
  }
}

const MAX_SLOT = 40;
const getChosen = ({ facts }, slot) => [
  ...new Set(getSlotFacts(facts, slot).chosen.map(({ value }) => value)),
];
const getLog = (snapshot) => range(MAX_SLOT).map((slot) => getChosen(snapshot, slot).sort());
const getStores = ({ world }) =>
  world.nodes.map((node) => Object.fromEntries(getNodeKvState(node)?.database ?? []));
const getAnswers = ({ facts }) =>
  facts.calls.map(({ result, returnedAt }) => returnedAt !== null && result);
const isHarmed = ({ violations }) => violations.some(({ kind }) => kind === 'outcome');
const quote = (value) => (value ? `“${value}”` : 'no value');
const describeAnswer = ({ op, result, returnedAt }) =>
  returnedAt === null ? 'no reply' : op === 'get' || result ? quote(result) : 'a reply';

/** Checks each sentence of a heading, and returns the first slot that differs, if there is one. */
function checkHeading(heading, runs) {
  const ends = runs.map(({ snapshot }) => snapshot);
  const isOver = ['upper', 'lower'].map(
    (name) => !new RegExp(`${name} run has not|Neither run`).test(heading),
  );
  for (const { snapshot, later } of runs.filter((_, side) => isOver[side]))
    for (const read of [getLog, getAnswers]) expect(read(later)).toEqual(read(snapshot));
  const logs = ends.map(getLog);
  const unequal = range(MAX_SLOT).filter((slot) => `${logs[0][slot]}` !== `${logs[1][slot]}`);
  const differing = unequal.filter((slot) =>
    logs.every((log, side) => isOver[side] || log[slot].length > 0),
  );
  const pairs = ends[0].facts.calls.flatMap((call) =>
    ends[1].facts.calls
      .filter((twin) =>
        ['clerk', 'id', 'op', 'key', 'value'].every((name) => twin[name] === call[name]),
      )
      .map((twin) => [call, twin]),
  );
  const listPairsOf = (client) => pairs.filter(([call]) => formatAddress(call.clerk) === client);
  function checkSlot(slot, side, text) {
    const named = text.replace(/^(both|only) |a (?=no-op)|[“”]/g, '').split(/ and |, /);
    const labels = getChosen(ends[side], Number(slot)).map((value) => getLogEntryLabel(value).text);
    expect(named).toEqual(labels.length > 0 ? labels : ['nothing']);
    if (/^(nothing|only)/.test(text)) expect(isOver[side]).toBe(true);
  }

  const readers = [
    [
      /^(?:Slot|Instance) (\d+) gets ([^.]+) above, and ([^.]+) below\.(?: (\d+) later \w+ differs? too\.)?/,
      (slot, upper, lower, more = 0) => {
        expect([Number(slot), Number(more)]).toEqual([differing[0], differing.length - 1]);
        checkSlot(slot, 0, upper);
        checkSlot(slot, 1, lower);
      },
    ],
    [
      /^(?:Slot|Instance) (\d+) gets ([^.]+) (above|below)\./,
      (slot, text, place) => {
        expect([Number(slot), differing]).toEqual([unequal[0], []]);
        checkSlot(slot, place === 'above' ? 0 : 1, text);
      },
    ],
    [
      /^(C\d)’s [^.]+ gets ([^.]+) above, and ([^.]+) below\./,
      (client, ...answers) => {
        expect(listPairsOf(client).map((calls) => calls.map(describeAnswer))).toContainEqual(
          answers,
        );
        expect(answers[0]).not.toBe(answers[1]);
        for (const [side, answer] of answers.entries())
          if (answer === 'no reply') expect(isOver[side]).toBe(true);
      },
    ],
    [
      /^(C\d)’s [^.]+ gets ([^.]+) (above|below)\./,
      (client, answer, place) => {
        const side = place === 'above' ? 0 : 1;
        const open = listPairsOf(client).filter(
          (calls) => calls[1 - side].returnedAt === null && !isOver[1 - side],
        );
        expect(open.map((calls) => describeAnswer(calls[side]))).toContain(answer);
      },
    ],
    [
      /^The same values are chosen, but S(\d)’s store differs\. Its key “(\w+)” has ([^.]+) above, and ([^.]+) below\./,
      (server, key, ...held) => {
        expect([unequal, isOver]).toEqual([[], [true, true]]);
        expect(ends.map((end) => quote(getStores(end)[server - 1][key]))).toEqual(held);
        expect(held[0]).not.toBe(held[1]);
      },
    ],
    [
      /^Safety is violated (above|below), but not \w+\./,
      (place) => expect(ends.map(isHarmed)).toEqual([place === 'above', place === 'below']),
    ],
    [
      /^The outcome is the same in both runs\./,
      () => {
        expect([unequal, isOver]).toEqual([[], [true, true]]);
        for (const read of [getStores, isHarmed]) expect(read(ends[0])).toEqual(read(ends[1]));
        for (const [call, twin] of pairs) expect(describeAnswer(call)).toBe(describeAnswer(twin));
      },
    ],
    [/^(The \w+ run has not|Neither run has) finished\./, () => {}],
  ];
  // Two requests that read alike are followed by their numbers, such as (C1.2).
  for (let rest = heading.replace(/ \(C\d+\.\d+\)/g, ''); rest !== '';) {
    const [pattern, check] = readers.find(([one]) => one.test(rest)) ?? [];
    expect(pattern, rest).toBeDefined();
    const [sentence, ...parts] = pattern.exec(rest);
    check(...parts);
    rest = rest.slice(sentence.length).trim();
  }
  if (differing.length > 0)
    expect(heading).toMatch(new RegExp(`(Slot|Instance) ${differing[0]} gets`));
  return differing[0];
}

/** Checks that a replay has the upper run's actions, apart from one fault and those in its note. */
function checkReplay(omission, [upper, lower], note) {
  const missing = listKinds(upper);
  for (const kind of listKinds(lower)) {
    expect(missing).toContain(kind);
    missing.splice(missing.indexOf(kind), 1);
  }
  if (omission === 'bugs') expect(lower.hasBug).toBe(false);
  const omitted = omission === 'bugs' ? 0 : 1;
  expect(missing.length).toBeGreaterThanOrEqual(omitted);
  if (missing.length > omitted) expect(note).toMatch(/^Could not be replayed/);
}

for (const protocol of ['basic', 'multi', 'pmmc'])
  for (const kind of RUN_KINDS.filter((one) => one !== 'typed log' || protocol !== 'pmmc'))
    testSeeds(`a comparison's words are true and complete (${protocol}, ${kind})`, 10, (seed) => {
      const { state, listOthers, compare } = generateRunToCompare(protocol, kind, seed);
      const before = state();
      for (const other of listOthers()) {
        const { heading, runs } = compare(other);
        const replayed = runs.map(replay);
        const isReplay = typeof other !== 'number';
        const [upper, lower] = runs;
        try {
          expect(listEvents(upper.end).slice(0, before.length)).toEqual(listEvents(before));
          checkTitle(upper.title, replayed[0], replayed[1], isReplay);
          checkTitle(lower.title, replayed[1], replayed[0], isReplay);
          if (isReplay) checkReplay(other, replayed, lower.note);
          const slot = checkHeading(heading, replayed) ?? upper.evidence.slot;
          expect([upper.evidence.slot, lower.evidence.slot]).toEqual([slot, slot]);
        } catch (cause) {
          throw new Error(`Seed ${seed}, ${other}: ${heading} / ${upper.title} / ${lower.title}`, {
            cause,
          });
        }
      }
      expect(state()).toBe(before);
    });
