import { expect, test } from 'vitest';
import { runCli, runCliJson } from '#testing/cli/runCli.testkit';

test('prints one line per table, and the worst verdict sets the status', async () => {
  expect(await runCli('reachable', '-, (1, x), -')).toMatchObject({
    status: 0,
    lines: [
      'reachable  -, (1, x), -  in 1 ballot; no value is chosen, in any history  Read as none,1:x,none.',
    ],
  });
  expect(await runCli('reachable', '1:x,2:y,3:z', '1:x,none,none')).toMatchObject({
    status: 1,
    lines: [
      'unreachable  1:x,2:y,3:z  ballot 3 could not propose z. No earlier ballot can carry z: ballots 1 and 2 belong to x and y. Every majority includes S1 or S2, so ballot 3 hears of a vote and must adopt another value.  Read as 1:x,2:y,3:z.',
      expect.any(String),
    ],
  });
  expect(await runCli('reachable')).toMatchObject({
    status: 2,
    errors: expect.stringMatching(/TABLE… .*no table given/s),
  });
});

test('lists the places for a hidden vote', async () => {
  const { lines } = await runCli('reachable', '1:x,2:y,4:y,5:z,6:x');
  expect(lines[0]).toContain('ballot 5 cannot propose z: both x and z need ballot 3.');
});

test('--json', async () => {
  expect(await runCliJson('reachable', '*', '1:x,2:y,3:z', '2:x,2:x,none')).toMatchObject({
    status: 2,
    lines: [
      { table: '*', reachable: null, message: expect.stringContaining('Entry 1') },
      { table: '1:x,2:y,3:z', reachable: false, ballot: 3 },
      {
        table: '2:x,2:x,none',
        reachable: true,
        chosen: 'yes',
        history: [{ ballot: 2, promised: ['S1', 'S2'], value: 'x', accepted: ['S1', 'S2'] }],
      },
    ],
  });
});

test('keeps empty cells at both ends, and says on the same line how it read them', async () => {
  const { status, lines } = await runCli('reachable', '\t(1,x)\t(2,y)\t(1,x)\t');
  expect([status, lines.length]).toEqual([0, 1]);
  expect(lines[0]).toContain(
    'Read as none,1:x,2:y,1:x,none. An empty cell is read as no vote (S1 and S5).',
  );
});

test('answers in the table’s own ballots', async () => {
  const tables = ['0:x,none,none', '- 1.S1:x\n- 1.S3:x\n- 2.S1:y', '(3.1, X), (3.1, X), (4.5, Y)'];
  expect(await runCliJson('reachable', ...tables)).toMatchObject({
    status: 1,
    lines: [
      { reachable: true, history: [{ ballot: 0 }] },
      {
        read: '1.S1:x,1.S3:x,2.S1:y',
        history: ['1.S1', '1.S2', '1.S3', '2.S1'].map((ballot) => ({ ballot })),
        notes: [expect.stringContaining('Unused ballots that may have run: 1.S2.')],
      },
      {
        ballot: '4.5',
        message: expect.stringMatching(/^ballot 4.5 could not propose Y\. .* in ballot 2.5:/),
      },
    ],
  });
});
