import type { SlideText } from './types.ts';

export const ASSUMPTIONS: SlideText = {
  heading: 'The problem: consensus',
  text: `The servers must agree on one value, and it must be one that someone asked for. We assume:

- Servers can crash and restart. What they wrote to disk survives.
- Messages can be delayed, reordered, duplicated or dropped.
- A slow server looks just like a crashed one.
- Nobody lies: servers follow the algorithm, and messages arrive unaltered.`,
  notes:
    'Safety must hold in every run, however bad. Progress is promised only when enough servers can communicate for long enough. Servers that lie are called Byzantine, and need other algorithms.',
};

export const SAFETY_ARGUMENT: SlideText = {
  heading: 'Why a chosen value stays chosen',
  text: `Say that a majority accepted *v* in ballot *b*. Take the next ballot that proposes a value.

1. It has promises from a majority, so one is from an acceptor that voted in *b*.
2. That acceptor voted first: after its promise, it would have rejected *b*.
3. So the highest vote reported is from *b*, and the proposer adopts *v*.
4. The same holds for each later ballot, since every vote from *b* on is for *v*.`,
  notes:
    'This is an induction over ballot numbers, not over time. Step 3 needs the last two runs: a ballot has only one value, and a vote is never replaced by one in a lower ballot.',
};

/**
 * One rule of Paxos on the summary slide: the rule in words, the id of the bug that shows what
 * breaks without it, and the rule in the MIT lab's notation.
 */
type Rule = readonly [words: string, bug: string, notation: string];

const PROPOSER: readonly Rule[] = [
  ['Pick a unique ballot above any seen', 'same-ballots', 'n = (next round, own name)'],
  ['Ask all acceptors to promise it', 'skip-phase-1', 'send prepare(n)'],
  ['Wait for promises from a majority', 'small-quorum', 'collect promise(n, n_a, v_a)'],
  [
    'Adopt the highest-ballot vote reported',
    'lowest-ballot-wins',
    'v = v_a of highest n_a, or own if none',
  ],
  [
    'Decide if a majority accepts this ballot',
    'same-value-is-chosen',
    'send accept(n, v); majority: decided(v)',
  ],
  ['If either phase fails, back off and retry', 'no-back-off', 'wait a random time; go to 1'],
];

const ACCEPTOR: readonly Rule[] = [
  [
    'Promise only a higher ballot; remember it',
    'amnesia-np',
    'on prepare(n): need n > n_p; n_p = n',
  ],
  [
    'Report your last vote with the promise',
    'keep-own-value',
    'save n_p; reply promise(n, n_a, v_a)',
  ],
  ['Accept no ballot below your promise', 'no-promise-check', 'on accept(n, v): need n >= n_p'],
  ['When you accept, raise your promise', 'accept-keeps-np', 'n_p = n'],
  ['Record the vote with its own ballot', 'one-register', 'n_a = n; v_a = v'],
  ['Write to disk before every reply', 'amnesia-vote', 'save n_p, n_a, v_a; reply accepted(n)'],
];

const formatRules = (rules: readonly Rule[]): string =>
  rules
    .map(
      ([words, bug, notation], i) => `${i + 1}. [${words}](#scenario=bugs/${bug}) \`${notation}\``,
    )
    .join('\n');

export const ALGORITHM: SlideText = {
  heading: 'The whole algorithm',
  text: `An acceptor keeps its promise \`n_p\` and last vote \`n_a\`, \`v_a\`. It rejects if a \`need\` is not met.

## Proposer
${formatRules(PROPOSER)}

## Acceptor
${formatRules(ACCEPTOR)}`,
  notes:
    'Each rule links to a run that breaks without it: pick one, and predict what goes wrong. The notation is that of the MIT lab and its exams. The lab’s servers never restart, so they need no disk.\n\nAn acceptor that refuses a prepare or an accept replies with a rejection, which carries n_p so that the proposer can exceed it. Let the class pick a rule.',
};
