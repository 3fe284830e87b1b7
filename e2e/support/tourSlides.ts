import { getSlides } from '../../src/engine/history/slides.ts';
import { FORMER_TOUR, TOUR } from '../../src/engine/scenario/course/tour.ts';
import { loadBundled } from '../../src/testing/engine/scenario/catalogue.testkit.ts';

/** What a caption mentions. The script's `expect` conditions check the state behind it. */
export interface Drawn {
  readonly chapter: number;
  /** The labels, notes and marks of the timeline. */
  readonly labels?: readonly RegExp[];
  /** The accessible names of the timeline's columns. */
  readonly columns?: readonly RegExp[];
  readonly majorities?: readonly string[];
  /** The majorities that are framed among arrows. */
  readonly frames?: readonly string[];
  /** The accessible names of the servers in the cluster. */
  readonly cards?: readonly RegExp[];
  /** Each server's row of the log, from S1 on. */
  readonly rows?: readonly RegExp[];
  /** The machines' strip. A phone has it only on a slide without `rows`. */
  readonly machines?: RegExp;
  /** Two values are chosen. No other slide has a banner or names a bug. */
  readonly showsHarm?: boolean;
  /** The right answer to the question that comes before the slide. */
  readonly answer?: RegExp;
}

const all = (row: RegExp): RegExp[] => [row, row, row];
const ANY = /./;
const VOTED_X = /a=x accepted/;
const VOTED_Y = /a=y accepted/;
/** A phone has the value in place of the answer's own ballot. */
const REPORT = /answer (2.S3 accepted 2.S1 a=x|a=x in 2.S1)/;
const NO_VOTE = /promise( 1.S3|:) nothing accepted/;
const STARS = [/★ a=x/, /★ a=y/];

const THE_PROBLEM: readonly Drawn[] = [
  { chapter: 1, cards: [/^S1, .*store empty/, /^S2, .*store empty/, /^S3, .*store empty/] },
  { chapter: 1, labels: [/request a=x/, /request a=y/], rows: all(/empty/) },
  {
    chapter: 1,
    labels: [/applies a=x/, /applies a=y/],
    rows: [/^S1 a: y$/, /^S2 a: y$/, /^S3 a: x$/],
  },
  { chapter: 1, rows: all(/a=x.*a=y.* y/) },
  { chapter: 1, rows: all(/a=x.*a=y/) },
];

const DRAWN: readonly Drawn[] = [
  ...THE_PROBLEM,

  { chapter: 2, labels: [/accept 1.S1 a=x/], rows: [VOTED_X] },
  { chapter: 2, labels: [/dropped/, /★ chosen/], rows: [VOTED_X, VOTED_X] },
  { chapter: 2, rows: [VOTED_X, /a=z accepted/, VOTED_Y] },
  { chapter: 2, labels: [/accept 2.S1/], rows: [/a=x accepted 2.S1/] },
  { chapter: 2, labels: [/accept 2.S1 a=x/], rows: [VOTED_X, /a=x accepted 2.S1/, VOTED_Y] },
  {
    chapter: 2,
    labels: [/dropped/, /accept 2.S3 a=y/],
    rows: [VOTED_X, VOTED_X, /a=y accepted 2.S3/],
  },
  {
    chapter: 2,
    labels: [/accept 2.S1/, /accept 2.S3/, ...STARS],
    rows: [VOTED_X, VOTED_Y, VOTED_Y],
    showsHarm: true,
  },

  { chapter: 3, labels: [/prepare 2.S3/], rows: [VOTED_X, VOTED_X, VOTED_Y] },
  { chapter: 3, labels: [REPORT], rows: [ANY, /a=x accepted 2.S1/, /a=y accepted 1.S3/] },
  { chapter: 3, answer: /^B a=x$/, labels: [REPORT, /accept 2.S3 a=x/], rows: all(VOTED_X) },
  { chapter: 3, labels: [REPORT], rows: all(VOTED_X), frames: ['S1 and S2', 'S2 and S3'] },

  { chapter: 4, labels: [/accept 1.S1 a=x/], rows: [VOTED_X, /answered/] },
  { chapter: 4, labels: [/answer 1.S3 nothing accepted/], rows: [VOTED_X, /answered/, /answered/] },
  { chapter: 4, labels: [/accept 1.S1 a=x/, /accept 1.S3 a=y/], rows: [VOTED_X, VOTED_X, VOTED_Y] },
  {
    chapter: 4,
    labels: [/accept 1.S1/, /accept 1.S3/, ...STARS],
    rows: [VOTED_X, VOTED_Y, VOTED_Y],
    showsHarm: true,
  },
  { chapter: 4, labels: [NO_VOTE], rows: [VOTED_X, /1.S3 promised/] },
  { chapter: 4, labels: [/reject 1.S1 promised 1.S3/], rows: [VOTED_X, /1.S3 promised/, VOTED_Y] },
  { chapter: 4, labels: [/accept 1.S3 a=y/], rows: [VOTED_X, VOTED_Y, VOTED_Y] },

  { chapter: 5, labels: [/request a=x/], machines: /Proposer.*S1.*Acceptor.*Learner/ },
  {
    chapter: 5,
    labels: [/prepare 1.S1/, /nothing accepted/],
    rows: all(/promised/),
    machines: /it has a value to propose.*S1/,
  },
  {
    chapter: 5,
    labels: [/accept 1.S1 a=x/, /★ chosen/],
    rows: all(VOTED_X),
    machines: /a majority promised.*S1/,
  },
  {
    chapter: 5,
    labels: [/accepted/, /decided a=x/],
    rows: all(/a=x ✓ decided/),
    machines: /told of the decision.*S1/,
  },
  { chapter: 5, labels: [/accept 1.S1 a=x/, /reply/], rows: all(/a=x ✓✓.* x/) },

  { chapter: 6, labels: [/prepare 1.S1/, /crashed/], rows: all(/promised/) },
  {
    chapter: 6,
    labels: [/decided a=y/],
    rows: [ANY, /hole.*a=y ✓ dec.*empty/, /hole.*a=y ✓ dec.*empty/],
  },
  {
    chapter: 6,
    answer: /Run Paxos/,
    labels: [/prepare 1.S3/, NO_VOTE],
    rows: [ANY, /hole/, /hole/],
  },
  { chapter: 6, labels: [/accept 1.S3 no-op/], rows: [ANY, /no-op.*accepted/, /no-op.*accepted/] },
  {
    chapter: 6,
    labels: [/decided no-op/],
    rows: [ANY, /no-op ✓✓.*a=y ✓✓.* y/, /no-op ✓✓.*a=y ✓✓.* y/],
  },

  { chapter: 7, labels: [/crashed/, /decided a=x/], rows: [/a=x ✓✓/, /a=x ✓✓/, /empty/] },
  { chapter: 7, labels: [/restarted/, /decided a=x/], rows: all(/a=x ✓✓.* x (Done )?0/) },
  { chapter: 7, labels: [/decided.*relays Done 0/], rows: all(/forgotten.* x (Done )?0/) },
];

const CHOSEN = /^accept 1.S1, own a=x, ★ chosen/;
/** A phone shows only the value of a reported vote. */
const REPORT_MARK = /^(reports|has) a=x 1.S1$|^(has )?a=x$/;

const FORMER_DRAWN: readonly Drawn[] = [
  ...THE_PROBLEM,

  { chapter: 2, labels: [/request a=x/], machines: /Proposer.*Acceptor.*Learner/ },
  {
    chapter: 2,
    labels: [/prepare 1.S1/],
    rows: [/promised/],
    machines: /it has a value to propose/,
  },
  { chapter: 2, labels: [/promise/], rows: all(/promised/), machines: /S1/ },
  {
    chapter: 2,
    labels: [/promise 1.S1/, /accept 1.S1 a=x/],
    rows: [VOTED_X],
    machines: /a majority promised/,
  },
  {
    chapter: 2,
    labels: [/★ chosen/],
    rows: [/a=x accepted/, /a=x accepted/, /promised/],
    machines: /S1/,
  },
  {
    chapter: 2,
    labels: [/accepted/, /decided a=x/],
    rows: all(/a=x ✓ decided/),
    machines: /told of the decision/,
  },
  { chapter: 2, labels: [/reply/], rows: all(/a=x ✓✓.* x/) },
  { chapter: 2, labels: [/accept 1.S1 a=x/] },

  { chapter: 3, columns: [/^prepare 1.S1, .*majority/, CHOSEN], majorities: ['S1 and S2'] },
  { chapter: 3, columns: [CHOSEN, /^S1 crashed/] },
  { chapter: 3, columns: [/^prepare 1.S3, wants a=y/] },
  { chapter: 3, columns: [/^accept 1.S1, late/], labels: [/^(rejected|no)$/] },
  { chapter: 3, columns: [/^prepare 1.S3, .*needs 1 more/], labels: [REPORT_MARK] },
  {
    chapter: 3,
    answer: /No, it must/,
    columns: [/^accept 1.S3, adopts a=x/],
    labels: [REPORT_MARK],
  },
  { chapter: 3, columns: [CHOSEN], labels: [REPORT_MARK], majorities: ['S1 and S2', 'S2 and S3'] },
  { chapter: 3, columns: [/^accept 1.S3, adopts a=x, ★/, /^decided a=x/] },

  { chapter: 4, labels: [/prepare 1.S1/, /crashed/], rows: all(/promised/) },
  {
    chapter: 4,
    labels: [/decided a=y/],
    rows: [ANY, /hole.*a=y ✓ dec/, /hole.*a=y ✓ dec/],
  },
  {
    chapter: 4,
    labels: [/prepare 1.S3/, /nothing accepted/],
    rows: [ANY, /hole.*a=y.*empty/, /hole.*a=y.*empty/],
  },
  {
    chapter: 4,
    answer: /does nothing/,
    labels: [/nothing accepted/, /accept 1.S3 no-op/],
    rows: [ANY, ANY, /no-op/],
  },
  {
    chapter: 4,
    labels: [/decided no-op/],
    rows: [ANY, /no-op ✓✓.*a=y ✓✓.* y/, /no-op ✓✓.*a=y ✓✓.* y/],
  },

  { chapter: 5, rows: all(/a=x ✓✓.* x (Done )?0/) },
  {
    chapter: 5,
    labels: [/promise.*with Done 0/, /decided.*relays Done 0/],
    rows: all(/forgotten.* x (Done )?0 (Min )?1/),
  },
  {
    chapter: 5,
    labels: [/crashed/, /decided a=y/],
    rows: [/a=x.*a=y.* (Min )?0$/, /a=x.*a=y.* (Min )?0$/, /empty (nothing applied|(Done )?–)/],
  },
  {
    chapter: 5,
    labels: [/restarted/, /decided a=x/, /decided a=y/],
    rows: all(/a=x (✓✓|applied).*a=y (✓✓|applied).* y (Done )?1 (Min )?0/),
  },
  {
    chapter: 5,
    labels: [/promise.*with Done 1/, /decided.*relays Done 1/],
    rows: all(/forgotten forgotten.* y (Done )?1 (Min )?2/),
  },
];

/** Every caption before the recap, with the name of the picture that it belongs to. */
const listSlides = (tour: typeof TOUR): { text: string; picture: string }[] =>
  [
    ...tour.textFirst.map(({ text }) => ({ text, picture: 'figures' })),
    ...tour.scenarios.flatMap((id) =>
      getSlides(loadBundled(id)).map(({ text }) => ({ text, picture: id })),
    ),
  ].map(({ text, picture }) => ({ text: text.replaceAll('*', ''), picture }));

export const CURRENT = {
  id: TOUR.id,
  slides: listSlides(TOUR),
  drawn: DRAWN,
  chapters: [
    'The problem',
    'Voting',
    'Asking first',
    'The promise',
    'One request',
    'Holes',
    'Forgetting',
  ],
};

export const FORMER: typeof CURRENT = {
  id: FORMER_TOUR.id,
  slides: listSlides(FORMER_TOUR),
  drawn: FORMER_DRAWN,
  chapters: ['The problem', 'One request', 'A second proposer', 'Holes', 'Forgetting'],
};
