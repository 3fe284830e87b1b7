import { expect, test } from 'vitest';
import { checkFiles } from '../checkFiles.ts';

/** One round among three peers, in which the vote of the second has another name. */
function checkRound(peers, voter) {
  const lines = [
    { kind: 'cluster', peers: 3, acceptors: 3, complete: true },
    ...peers.map((peer) => ({ kind: 'promise', peer, seq: 0, ballot: 1, vote: null })),
    ...peers
      .with(1, voter)
      .map((peer) => ({ kind: 'accepted', peer, seq: 0, ballot: 1, value: 'a' })),
    ...peers.map((peer) => ({ kind: 'decide', peer, seq: 0, value: 'a' })),
  ];
  const text = lines.map((line) => `${JSON.stringify(line)}\n`).join('');
  return checkFiles([{ name: 'a.log', text }], {}, (_, match) => match()).log.verdict.runs[0];
}

test('a misspelt peer is reported, and the guessed acceptors are not called declared', () => {
  expect(checkRound(['ash', 'elm', 'oak'], 'elmm')).toMatchObject({
    verdict: 'ok',
    notes: [
      'The log has 4 peers, but its cluster line declares 3. Check that number, and whether elmm (line 6) is a mistake.',
      expect.stringContaining('taken to be the first 3 in alphabetical order, ash, elm and elmm,'),
    ],
  });
});

test('a number beyond the declared peers is reported', () => {
  expect(checkRound([0, 1, 2], 3).notes).toEqual([
    expect.stringContaining('whether S4 (line 6) is a mistake'),
    expect.stringContaining('the declared acceptors are S1, S2 and S3'),
  ]);
});

test('the declared peers give no note', () => {
  expect(checkRound(['ash', 'elm', 'oak'], 'elm').notes).toEqual([]);
});
