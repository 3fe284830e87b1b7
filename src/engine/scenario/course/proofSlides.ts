import type { SlideText } from './types.ts';

const VALUES = ['Ann', 'Bob'];

export const THREE_CASES: SlideText = {
  heading: 'A later proposer’s three cases',
  text: 'A new example: a later proposer wants **Bob**, and S2 and S3 promise. It sees only their columns, so cases 1 and 2 look alike.',
  notes:
    'The proposer sees only the tinted columns, which are the same in the first two tables. So it must adopt a reported value, chosen or not.',
  figure: 'proof-cases',
  values: VALUES,
};

export const PROOF: readonly SlideText[] = [
  {
    heading: 'Try to break the rule',
    text: 'Can a chosen value go unreported? **Ann** is chosen in ballot 2. You lead ballot 3: find a majority that lets you propose **Bob**.',
    notes:
      'Click three acceptors in the last row. Each reports its latest vote, and you must adopt the one with the highest ballot. Five acceptors have ten such majorities.\n\nLet the class call out majorities and click them, or press Next to try two and then see all ten. Bob can have more votes in the majority and still lose: one vote from ballot 2 is enough, and every majority has one.',
    figure: 'proof-chosen',
    values: VALUES,
    steps: 3,
  },
  {
    heading: 'One ballot later',
    text: 'Ballot 3 had to propose **Ann**, and only two acceptors voted in it. Now you lead ballot 4. Can you get **Bob** through this time?',
    notes:
      'Each acceptor reports only its latest vote, so S3 no longer reports the one from ballot 2, which chose Ann. Watch which ballot the highest report comes from.\n\nThis is the induction step. The highest reported vote need not be from the ballot that chose Ann. But it is from that ballot or a later one, and the later ones had to adopt Ann.',
    figure: 'proof-induction',
    values: VALUES,
    steps: 3,
  },
  {
    heading: 'Without a chosen value',
    text: 'Back to ballot 3, but suppose that S3 never voted, so nothing is chosen. Is there now a majority that lets you propose **Bob**?',
    notes:
      'Ann now has two votes of five. The rule is the same, because a proposer sees only the votes of the three acceptors that it asks.\n\nOne majority misses both votes for Ann, and its promises stop ballot 2 forever. With the other nine, the proposer must adopt Ann.',
    figure: 'proof-not-chosen',
    values: VALUES,
    steps: 3,
  },
  {
    heading: 'Why a chosen value stays chosen',
    text: 'Why a chosen value stays chosen: a majority accepted *v* in ballot *b*, and *c* is the lowest ballot above *b* that proposes a value.',
    notes:
      'This is an induction over ballot numbers, not over time. Point 3 needs two more rules, which the next runs break: a ballot has only one value, and a vote is never replaced by one in a lower ballot.\n\nNext moves through the four points.',
    figure: 'proof-argument',
    steps: 3,
  },
];
