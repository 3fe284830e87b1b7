import { describe, expect, test } from 'vitest';
import type { ClusterEvent } from '#protocols/api/world';
import { getProtocol, PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { KV_RULE_DESCRIPTIONS } from '#protocols/shared/kv/ruleDescriptions';
import { renderPhrase } from '#protocols/shared/phrase';
import { asText, says } from '#testing/captions.testkit';
import { decodeScenario, type Scenario } from '../../scenario/format/index.ts';
import { createRun, type Snapshot } from '../../scenario/run.ts';
import { getMessageAccessibleName } from '../../snapshot/messageTitles.ts';
import { type EventNarration, narrateEvent } from './narrator.ts';

type Json = Record<string, unknown>;

function scenario(cluster: Json, script: readonly unknown[]): Scenario {
  const source = { protocol: 'basic', peers: 3, ...cluster };
  const file = { format: 'paxoscope/1', title: 'A test', cluster: source, script };
  const decoded = decodeScenario(JSON.stringify(file));
  if (!decoded.ok) throw new Error(`${decoded.pointer}: ${decoded.reason}`);
  return decoded.scenario;
}

/** Each event's narration, until the script ends or for at most `max` events. */
function lessonOf(source: Scenario, max = 200): { lesson: EventNarration[]; snapshot: Snapshot } {
  const run = createRun(source);
  const lesson: EventNarration[] = [];
  let snapshot = run.initial;
  while (!run.isFinished(snapshot) && lesson.length < max) {
    const event = run.next(snapshot);
    if (!event) break;
    const { state, record } = run.step(snapshot, event);
    lesson.push(narrateEvent(event, record, snapshot, state));
    snapshot = state;
  }
  expect(snapshot.cue.failure).toBeNull();
  return { lesson, snapshot };
}

/** The headlines of a script with manual delivery. */
function headlines(...script: readonly unknown[]): string[] {
  return lessonOf(scenario({ delivery: 'manual' }, script)).lesson.map(({ headline }) => headline);
}

const start = (peer: string, value: string, seq = 0) => ({ start: { peer, seq, value } });
const deliver = (from: string, to: string, kind: string) => ({ deliver: { from, to, kind } });

describe('two proposers race', () => {
  const race = [
    start('S1', 'apple'),
    start('S3', 'pear'),
    { until: { when: { decided: { seq: 0, peers: 3 } }, within: 5000 } },
    { run: 100 },
  ];
  const { lesson } = lessonOf(scenario({ seed: 17, timers: { retry: 20 } }, race), 25);

  test('and every event has a headline', async () => {
    const lines = lesson.map(({ headline }, i) => `${i + 1}. ${headline}\n`);
    await expect(lines.join('')).toMatchFileSnapshot('raceHeadlines.txt');
  });

  test('and the value is chosen once, before any server knows it', () => {
    expect(lesson.flatMap(({ chosen }) => chosen ?? [])).toEqual([
      asText(
        says.nowChosen({ value: 'pear', place: 'instance 0' }),
        ': S2 and S3 accepted it at 1.S3 — and no server knows it yet.',
      ),
    ]);
  });

  test('and the details list every rule of an event, in order', () => {
    expect(lesson[0]?.details.map(({ rule }) => rule)).toEqual([
      'proposer.start',
      'acceptor.promise',
      'proposer.countPromise',
    ]);
  });
});

describe('a headline', () => {
  test('has a priority for every rule', () => {
    const protocols = PROTOCOL_NAMES.map(getProtocol);
    const headlineRules = protocols.flatMap((protocol) => protocol.headlinePriority);
    const rules = protocols.flatMap((protocol) => Object.keys(protocol.rules));
    expect([...new Set(headlineRules)].sort()).toEqual(
      [...rules, ...Object.keys(KV_RULE_DESCRIPTIONS)].sort(),
    );
  });

  test('names the instance when there are several', () => {
    expect(
      headlines(start('S1', 'a'), start('S2', 'b', 4), deliver('S1', 'S3', 'prepare')),
    ).toEqual([
      asText(
        says.roundStarted({ server: 'S1', value: 'a' }),
        ' in instance 0: ',
        says.prepareSent({ ballot: '1.S1' }),
        '.',
      ),
      asText(
        says.roundStarted({ server: 'S2', value: 'b' }),
        ' in instance 4: ',
        says.prepareSent({ ballot: '1.S2' }),
        '.',
      ),
      asText('Instance 0: S3 promises 1.S1: ', says.firstPromise(), '.'),
    ]);
  });

  test('in a single-server cluster is the decision', () => {
    const { lesson } = lessonOf(scenario({ peers: 1 }, [start('S1', 'a')]));
    expect(lesson[0]?.headline).toBe(
      asText(
        'S1 has votes for a at 1.S1 from 1 of 1 servers, a majority. ',
        says.decidesAndTells({ server: 'S1' }),
        '.',
      ),
    );
    expect(lesson[0]?.chosen).toBe(
      asText(says.nowChosen({ value: 'a', place: 'instance 0' }), ': S1 accepted it at 1.S1.'),
    );
  });

  test('of a violation says what went wrong', () => {
    const { lesson } = lessonOf(
      scenario({ delivery: 'manual', storage: 'volatile' }, [
        start('S1', 'a'),
        deliver('S1', 'S2', 'prepare'),
        deliver('S2', 'S1', 'promise'),
        deliver('S1', 'S2', 'accept'),
        { kill: 'S2' },
        { restart: 'S2' },
        start('S3', 'b'),
        deliver('S3', 'S2', 'prepare'),
        deliver('S2', 'S3', 'promise'),
        deliver('S3', 'S2', 'accept'),
      ]),
    );
    const last = lesson.at(-1);
    expect(last?.headline).toBe('Safety violated: two different values are chosen in instance 0.');
    expect(last?.chosen).toBe(
      asText(
        says.nowChosen({ value: 'b', place: 'instance 0' }),
        ': S2 and S3 accepted it at 1.S3, although a already was.',
      ),
    );
  });
});

describe('user actions on messages', () => {
  test('drop, hold, release and duplicate', () => {
    const to = (peer: string) => ({ from: 'S1', to: peer, kind: 'prepare' });
    const lines = headlines(
      start('S1', 'a'),
      { drop: to('S2') },
      { hold: to('S3') },
      { release: to('S3') },
      { duplicate: to('S3') },
      { drop: to('S3') },
    );
    expect(lines.slice(1)).toEqual([
      'The prepare 1.S1 from S1 to S2 is dropped.',
      'The prepare 1.S1 from S1 to S3 is held until it is released: to S3 it only looks slow.',
      'The prepare 1.S1 from S1 to S3 is released and in flight again.',
      asText('The prepare 1.S1 from S1 to S3 ', says.duplicated(), '.'),
      'The prepare 1.S1 from S1 to S3 is dropped, but a copy of it is still in flight.',
    ]);
  });

  test('delivery to a crashed server', () => {
    const lines = headlines(start('S1', 'a'), { kill: 'S2' }, deliver('S1', 'S2', 'prepare'));
    expect(lines.at(-1)).toBe(
      asText('The prepare 1.S1 from S1 to S2 ', says.lostAtDownServer({ server: 'S2' }), '.'),
    );
  });
});

describe('a lost decision', () => {
  const toS3 = { from: 'S1', to: 'S3', kind: 'decided' };
  const decide = [
    start('S1', 'a'),
    deliver('S1', 'S2', 'prepare'),
    deliver('S2', 'S1', 'promise'),
    deliver('S1', 'S2', 'accept'),
    deliver('S2', 'S1', 'accepted'),
  ];
  const source = (cluster: Json, ...script: readonly unknown[]) =>
    lessonOf(scenario({ delivery: 'manual', ...cluster }, [...decide, ...script])).lesson;

  test('is not resent by the lecture’s pseudocode, however it is lost', () => {
    const never = 'In this run, a decision is sent only once.';
    expect(source({}, { drop: toS3 }).at(-1)?.headline).toBe(
      `The “decided” message for 1.S1 from S1 to S3 is dropped. ${never}`,
    );
    expect(source({}, { kill: 'S3' }, { deliver: toS3 }).at(-1)?.headline).toBe(
      asText(
        'The “decided” message for 1.S1 from S1 to S3 ',
        says.lostAtDownServer({ server: 'S3' }),
        `. ${never}`,
      ),
    );
    const cut = lessonOf(
      scenario({ delivery: 'manual' }, [
        ...decide.slice(0, -1),
        { cut: { from: 'S1', to: 'S3' } },
        ...decide.slice(-1),
      ]),
    ).lesson.at(-1);
    expect(cut?.details.at(-1)?.text).toBe(
      asText(
        'The “decided” message for 1.S1 to S3 ',
        says.lostOnCutLink({ from: 'S1', to: 'S3' }),
        `. ${never}`,
      ),
    );
  });

  test('is resent if acknowledgements are required and the sender is up', () => {
    const asking = { announce: 'until-answered' };
    expect(source(asking, { drop: toS3 }).at(-1)?.headline).toMatch(
      / is dropped\. S1 keeps sending the decision until S3 answers\.$/,
    );
    expect(source(asking, { kill: 'S1' }, { drop: toS3 }).at(-1)?.headline).toMatch(
      / is dropped\.$/,
    );
  });

  test('does not matter to a server that already knows it', () => {
    const again = [{ duplicate: toS3 }, { deliver: toS3 }, { drop: toS3 }];
    expect(source({}, ...again).at(-1)?.headline).toMatch(/ is dropped\.$/);
  });
});

describe('server faults', () => {
  test('crash and restart with the disk kept', () => {
    expect(
      headlines(start('S1', 'a'), { kill: 'S2' }, { kill: 'S1' }, { restart: 'S2' }).slice(1),
    ).toEqual([
      asText(says.stateOnDisk({ server: 'S2' }), '.'),
      asText(says.stateOnDisk({ server: 'S1' }), ', but ', says.proposalLost(), '.'),
      'S2 is up again: it recovers its promises and accepted values from disk.',
    ]);
  });

  test('crash and restart with the disk lost', () => {
    const lost = { peer: 'S2', storage: 'lost' };
    expect(headlines({ kill: lost }, { restart: 'S2' })).toEqual([
      'S2 crashes and its disk is lost: what it promised and accepted is gone.',
      'S2 is up again with an empty disk: it has lost its promises and accepted values.',
    ]);
    expect(headlines({ kill: 'S2' }, { restart: lost }).at(-1)).toBe(
      'S2 is up again with an empty disk: it has lost its promises and accepted values.',
    );
  });

  test('pause and resume', () => {
    expect(headlines({ pause: 'S2' }, { resume: 'S2' })).toEqual([
      'S2 is suspended: messages to it wait, and its timers do not fire.',
      'S2 resumes: its waiting messages and timers are now due.',
    ]);
  });
});

describe('network faults', () => {
  test('partition and heal', () => {
    expect(
      headlines(
        { partition: [['S1', 'S2']] },
        { partition: [['S1'], ['S2'], ['S3']] },
        { heal: true },
      ),
    ).toEqual([
      'The network is partitioned: S1 and S2 on one side, S3 on the other.',
      'The network is partitioned into 3 groups: S1 | S2 | S3.',
      asText(says.networkHealed(), '.'),
    ]);
  });

  test('links cut and healed, one direction at a time', () => {
    const there = { from: 'S1', to: 'S3' };
    const back = { from: 'S3', to: 'S1' };
    expect(headlines({ cut: there }, { cut: back }, { mend: there })).toEqual([
      'The link from S1 to S3 is cut; from S3 to S1 it still works.',
      'The link from S3 to S1 is cut.',
      'The link from S1 to S3 is healed.',
    ]);
  });

  test('servers becoming deaf and hearing again', () => {
    expect(headlines({ deaf: ['S3'] }, { hear: ['S3'] }, { deaf: ['S2', 'S3'] })).toEqual([
      'S3 is deaf: incoming requests are dropped, but replies still arrive.',
      'S3 is no longer deaf.',
      'S2 and S3 are deaf: incoming requests are dropped, but replies still arrive.',
    ]);
  });

  test('new network conditions', () => {
    const rough = { delay: [1, 9], loss: 0.1, replyLoss: 0.025, duplicate: 0.5 };
    expect(
      headlines(
        { network: rough },
        { network: { delay: [5, 5], loss: 0 } },
        { network: { loss: 0 } },
      ),
    ).toEqual([
      'From now on messages take 1 to 9 ms, 10\u00a0% of the requests are lost, 2.5\u00a0% of the responses are lost and 50\u00a0% of the messages are duplicated.',
      'From now on messages take 5 ms and no request is lost.',
      'The network conditions are unchanged.',
    ]);
  });

  test('time passing', () => {
    expect(headlines({ run: 1000 })).toEqual(['Time advances.']);
  });

  test('details say which messages were lost when sent, and why', () => {
    const faults = [{ cut: { from: 'S1', to: 'S2' } }, { deaf: ['S3'] }];
    const { lesson } = lessonOf(scenario({}, [...faults, start('S1', 'a')]));
    expect(lesson.at(-1)?.details.slice(-2)).toMatchObject([
      {
        rule: 'network.cut',
        text: asText('The prepare 1.S1 to S2 ', says.lostOnCutLink({ from: 'S1', to: 'S2' }), '.'),
      },
      { rule: 'network.deaf', text: 'The prepare 1.S1 to S3 is lost: S3 is deaf.' },
    ]);
    const unlucky = lessonOf(scenario({ network: { loss: 1 } }, [start('S1', 'a')]));
    expect(unlucky.lesson[0]?.details.at(-1)).toMatchObject({
      rule: 'network.lost',
      text: 'The prepare 1.S1 to S3 is lost in transit.',
    });
  });

  test('details say that a partition does not affect messages in flight', () => {
    const { lesson } = lessonOf(scenario({}, [start('S1', 'a'), { partition: [['S1']] }]));
    expect(lesson.at(-1)?.details).toMatchObject([
      { rule: 'network.underWay', text: 'Messages that are already in flight are not affected.' },
    ]);
  });
});

describe('a message', () => {
  test('has the documented accessible name', () => {
    const { snapshot } = lessonOf(scenario({ delivery: 'manual' }, [start('S1', 'a', 7)]));
    expect(
      snapshot.world.wires
        .map((envelope) => renderPhrase(getMessageAccessibleName(envelope)))
        .sort(),
    ).toEqual(['prepare 1.S1, S1 to S2, instance 7', 'prepare 1.S1, S1 to S3, instance 7']);
  });
});

describe('a step in which no rule fires', () => {
  test('is still narrated', () => {
    const { snapshot } = lessonOf(scenario({ delivery: 'manual' }, [start('S1', 'a')]));
    const quiet = { node: 1, posted: [], ended: null, explanations: [] };
    const headlineOf = (event: ClusterEvent) =>
      narrateEvent(event, quiet, snapshot, snapshot).headline;
    expect(headlineOf({ type: 'fire', node: 1, timer: 'retry 3', at: 0 })).toBe(
      'The timer “retry 3” of S1 fires: there is nothing left to do.',
    );
    expect(headlineOf({ type: 'call', node: 1, request: { type: 'done', seq: 0 }, at: 0 })).toBe(
      'The application calls S1.',
    );
    expect(headlineOf({ type: 'deliver', wire: 1, at: 0 })).toBe(
      'The prepare 1.S1 from S1 to S2 arrives.',
    );
    expect(headlineOf({ type: 'deliver', wire: 99, at: 0 })).toBe(
      'A message is no longer in flight.',
    );
  });
});
