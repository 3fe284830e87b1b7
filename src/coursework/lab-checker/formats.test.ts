import * as fc from 'fast-check';
import { describe, expect } from 'vitest';
import { runToLogLines, toJsonLines } from '#testing/coursework/lab-checker/logLines.testkit';
import { toRecordedRun } from '#testing/engine/export/runs.testkit';
import {
  arbitraryDelayedTurns,
  playInteractiveRun,
  scenarioWithCluster,
} from '#testing/engine/scenario/interactiveRuns.testkit';
import { testCases } from '#testing/lib/cases.testkit';
import { arbitraryNetwork } from '#testing/random/randomRun.testkit';
import { checkFiles } from './checkFiles.ts';
import { isNetworkMessage } from './studentLogs.testkit.ts';

// Correct runs of the simulator, written as different solutions would write them.

/** Each format, with the ballots that solutions start from. Peers count from 0. */
const JSON_BALLOTS = [
  [(round, peer) => round * 5 + peer, [0, -1, null]],
  [(round, peer) => String(round * 5 + peer), ['0', '-1', '']],
  [(round, peer) => `17979555855522${round * 5 + peer + 10000}`, [0, -1, '-9223372036854775808']],
  [(round, peer) => `${round}.S${peer + 1}`, ['0.S1', '0.S0', '-1.S1', '']],
  [(round, peer) => `${round}-${peer}`, ['0-0', '-1-0', '-1--1', '0']],
  [(round, peer) => `${round}.${peer}`, ['0.0', '-1.-1', '0.-1']],
  [(round, peer) => `(${round}, ${peer})`, ['(0, 0)', '(-1, -1)', '(0, None)']],
  [(round, peer) => `Ballot[round=${round}, id=${peer}]`, ['Ballot[round=-1, id=-1]']],
  [(round, peer) => [round, peer], [[0, 0], [-1, -1], [0, -1], [0, 2], [0, null], [], null]],
  [
    (round, peer) => [0, round + 1, peer],
    [
      [0, 0, 0],
      [-1, 0, 0],
    ],
  ],
  [(Round, ID) => ({ Round, ID }), [{ Round: 0, ID: 0 }, { Round: -1, ID: -1 }, {}]],
  [
    (num, peer) => ({ address: `server${peer}`, num }),
    [
      { address: '', num: 0 },
      { address: null, num: 0 },
      { address: 'server1', num: -1 },
    ],
  ],
];

/** Each format, with its unset values. The first value of a run may itself look unset. */
const JSON_VALUES = [
  [(n) => `v${n}`, [null, '', undefined]],
  [(n) => n, [null, 0]],
  [(n) => (n === 0 ? null : `v${n}`), [null]],
  [(n) => 'x'.repeat(n), ['', null]],
  [(n) => Array(n).fill(1), [[], null]],
  [(n) => `${'long '.repeat(50)}é${n}`, [null]],
  [(n) => ({ Op: { Kind: 'Put', Id: n } }), [null, {}, { Op: { Kind: '', Id: 0, Done: false } }]],
  [(n) => `{Kind:Put Id:${n}}`, ['{Kind: Id:0}', '<nil>', 'None']],
];

const PRINTED_BALLOTS = [
  [(round, peer) => round * 5 + peer, [0, -1]],
  [
    (round, peer) => `{Num:${round} Id:${peer}}`,
    ['{Num:0 Id:0}', '{Num:0 Id:2}', '{Num:-1 Id:-1}'],
  ],
  [(round, peer) => `{Id:${peer} Round:${round}}`, ['{Id:1 Round:0}', '{Id:1 Round:-1}', '<nil>']],
  [(round, peer) => `{${round} ${peer}}`, ['{0 0}', '{-1 2}']],
  [(round, peer) => `${round}-${peer}`, ['', '0-0']],
];

const PRINTED_VALUES = [
  [(n) => `v${n}`, ['<nil>', '']],
  [(n) => n, ['<nil>', 0]],
  [(n) => `{Kind:Put Id:${n}}`, ['<nil>', '{Kind: Id:0}']],
];

const arbitraryFormat = (formats) =>
  fc
    .constantFrom(...formats)
    .chain(([write, initials]) =>
      fc.constantFrom(...initials).map((it) => ({ write, initial: it })),
    );

const arbitraryStyles = (ballots, values) =>
  fc.array(
    fc.record({
      ballot: arbitraryFormat(ballots),
      value: arbitraryFormat(values),
      firstRound: fc.constantFrom(0, 1),
    }),
    { minLength: 8, maxLength: 8 },
  );

function restyle(lines, style) {
  const ballots = lines.flatMap(({ ballot }) => (ballot ? Number.parseInt(ballot, 10) : []));
  const shift = style.firstRound - Math.min(...ballots);
  const values = [...new Set(lines.flatMap(({ value }) => value ?? []))];
  const writeBallot = (text) => {
    const [round, server] = text.split('.S').map(Number);
    return style.ballot.write(round + shift, server - 1);
  };
  const rewrite = ({ ballot, promised, value, ...rest }) => ({
    ...rest,
    ...(ballot && { ballot: writeBallot(ballot) }),
    ...(promised && { promised: writeBallot(promised) }),
    ...(value !== undefined && { value: style.value.write(values.indexOf(value)) }),
  });
  const initial = { ballot: style.ballot.initial, value: style.value.initial };
  return lines.map((line) => ({
    ...rewrite(line),
    ...('vote' in line && { vote: line.vote ? rewrite(line.vote) : initial }),
    ...(line.votes && { votes: [...line.votes.map(rewrite), { slot: 999, ...initial }] }),
  }));
}

const declareComplete = ([cluster, ...lines]) => [
  { ...cluster, acceptors: cluster.peers, complete: true },
  ...lines,
];

/** Only what the guide asks for: each yes of an acceptor, and each decision. */
function toAcceptorLines(run) {
  const lines = declareComplete(runToLogLines(run, 'sender'));
  const keyOf = ({ seq, slot, ballot }) => `${seq ?? slot} ${ballot}`;
  const proposals = lines.filter(({ kind }) => kind === 'accept' || kind === 'p2a');
  const values = new Map(proposals.map((line) => [keyOf(line), line.value]));
  return lines.flatMap(({ from: _from, to: _to, ...line }) => {
    if (line.kind === 'accepted' || line.kind === 'p2b')
      return [{ ...line, value: values.get(keyOf(line)) }];
    return ['cluster', 'promise', 'p1b', 'decide'].includes(line.kind) ? [line] : [];
  });
}

const GO_STRUCTS = {
  prepare: 'PrepareArgs',
  promise: 'PrepareReply',
  accept: 'AcceptArgs',
  accepted: 'AcceptReply',
  decided: 'DecidedArgs',
};

function printInGo(lines) {
  const messages = lines.filter((line) => isNetworkMessage(line) && GO_STRUCTS[line.kind]);
  const rows = messages.map(({ kind, from, to, seq, ballot, value, vote }) => {
    const fields = { Seq: seq, N: ballot, V: value, Na: vote?.ballot, Va: vote?.value };
    const printed = Object.entries(fields).flatMap(([name, it]) =>
      it === undefined ? [] : `${name}:${it}`,
    );
    return `${from} -> ${to} paxos.${GO_STRUCTS[kind]} {${printed.join(' ')}}\n`;
  });
  return rows.join('');
}

const JSON_STYLES = arbitraryStyles(JSON_BALLOTS, JSON_VALUES);
const BOTH = ['basic', 'basic', 'multi'];

describe('no ballot format, value format or initial state gets a correct run accused:', () => {
  for (const [name, protocols, styles, toLines, print] of [
    ['the acceptors’ lines', BOTH, JSON_STYLES, toAcceptorLines, toJsonLines],
    ['all lines', BOTH, JSON_STYLES, (run) => declareComplete(runToLogLines(run)), toJsonLines],
    ['receipts', BOTH, JSON_STYLES, (run) => runToLogLines(run, 'receiver'), toJsonLines],
    [
      'printed structs',
      ['basic'],
      arbitraryStyles(PRINTED_BALLOTS, PRINTED_VALUES),
      (run) => runToLogLines(run, 'sender'),
      printInGo,
    ],
  ])
    testCases(name, 80, async (numRuns) => {
      const clusters = fc.record({
        protocol: fc.constantFrom(...protocols),
        peers: fc.integer({ min: 2, max: 5 }),
        clerks: fc.constant(0),
        seed: fc.nat(),
        network: arbitraryNetwork([1, 3], 0.3),
      });
      const checked = new Set();
      await fc.assert(
        fc.property(clusters, arbitraryDelayedTurns(30, 15), styles, (cluster, turns, drawn) => {
          const run = toRecordedRun(playInteractiveRun(scenarioWithCluster(cluster), turns));
          const lines = toLines(run);
          fc.pre(lines.some((line) => line.ballot && line.kind !== 'heartbeat'));
          for (const style of drawn) {
            const text = print(restyle(lines, style));
            const { log, reason } = checkFiles([{ name, text }], {}, (_, match) => match());
            expect(reason).toBeUndefined();
            expect(log.lineStats).toMatchObject({ unread: [], unmatched: 0 });
            expect(log.verdict.runs, text).toMatchObject([
              { violations: [], possibleViolations: [] },
            ]);
            for (const property of log.verdict.runs[0].checked) checked.add(property);
          }
        }),
        // Shrinking a run in every style takes minutes, so a failure prints its log instead.
        { numRuns, endOnFailure: true },
      );
      const fromPromises = print === printInGo ? [] : ['SD-quorum-distinct', 'SD-P2c'];
      expect([...checked]).toEqual(expect.arrayContaining(['SD-agreement', ...fromPromises]));
    });
});
