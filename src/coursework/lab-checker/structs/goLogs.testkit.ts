import { range } from 'd3-array';
import { playLab } from '../labVariants.testkit.ts';

// Prints runs of the independent lab solution as a Go program would, with or without field names.

const VALUES = {
  words: { print: (id, seq) => `v${id}s${seq}`, none: '<nil>' },
  numbers: { print: (id, seq) => String(100 * seq + id + 1), none: '<nil>' },
  ints: { print: (id, seq) => String(id + seq + 1), none: '0' },
  spaces: { print: (id, seq) => `put ${seq} ${id}`, none: '' },
};
export const VALUE_STYLES = Object.keys(VALUES);

/**
 * Plays a run with several instances, and returns its messages. Each has the struct's `name`, its
 * `fields`, and the peers `from` and `to`. Ballots are small, so that they look like instances.
 */
export function playGoLab({ bugs, seed, instances, values, decidesWithBallot, sendsDone }) {
  const plays = [];
  for (let next = seed; plays.length < instances; next++) {
    const { files } = playLab(['logs-requests', 'rounds-from-0', ...bugs], next);
    const [cluster, ...events] = files[0].text.trim().split('\n').map(JSON.parse);
    if (cluster.peers === 3) plays.push(events);
  }
  const { print, none } = VALUES[values];
  return plays.flatMap((events, Seq) => {
    const toNumber = (ballot) => (Array.isArray(ballot) ? 3 * ballot[0] + ballot[1] : -1);
    const toText = (value) => (value ? print(Number(value.slice(1)), Seq) : none);
    return events.flatMap(({ kind, peer, to, ballot, vote, value }, at) => {
      const [N, V] = [toNumber(ballot), toText(value)];
      const reply = { from: peer, to: ballot?.[1] };
      const done = sendsDone ? { Done: Seq - 1 - (peer % 2) * Math.min(Seq, 1) } : {};
      if (kind === 'prepare') return { name: 'PrepareArgs', from: peer, to, fields: { Seq, N } };
      if (kind === 'accept') return { name: 'AcceptArgs', from: peer, to, fields: { Seq, N, V } };
      if (kind === 'accepted')
        return { name: 'AcceptReply', ...reply, fields: { Seq, N, OK: true, ...done } };
      if (kind === 'promise') {
        const fields = { Seq, N, OK: true, Na: toNumber(vote.ballot), Va: toText(vote.value) };
        return { name: 'PrepareReply', ...reply, fields: { ...fields, ...done } };
      }
      const won = events
        .slice(0, at)
        .findLast((it) => it.kind === 'accepted' && it.value === value);
      const fields = { Seq, ...(decidesWithBallot && { N: toNumber(won.ballot) }), V, ...done };
      return { name: 'DecidedArgs', from: peer, to: (peer + 1) % 3, fields };
    });
  });
}

/**
 * Prints the messages as a log.
 * @param getOrder returns the names of a message's fields, in the order of their declaration
 */
export function printGoLog(messages, getOrder, verb: '%v' | '%+v'): string {
  const lines = messages.map((message) => {
    const { name, from, to, fields } = message;
    const parts = getOrder(message).map((it) => `${verb === '%v' ? '' : `${it}:`}${fields[it]}`);
    return `${from} -> ${to} *paxos.${name} &{${parts.join(' ')}}\n`;
  });
  return lines.join('');
}

export function listPermutations<T>(items: readonly T[]): T[][] {
  if (items.length === 0) return [[]];
  return range(items.length).flatMap((i) =>
    listPermutations(items.toSpliced(i, 1)).map((rest) => [items[i], ...rest]),
  );
}
