import { setAt } from '../../../base/intMap';
import { varied, type WrongRule, type WrongRuleGroup } from '../../wrongRule';
import { type PmmcActor, pmmcPeer } from '../routing';
import { type PmmcRules, rightRulesOf } from '../rules';
import { DEFAULT_SETTINGS, type Settings } from '../settings';

export type WrongPmmcRule = WrongRule<PmmcRules>;

/** Decisions of one role instead of the right ones. */
function wrongly<R extends keyof PmmcRules>(
  role: R,
  changed: Partial<PmmcRules[R]>,
  words: Omit<WrongPmmcRule, 'vary'>,
): WrongPmmcRule {
  return { ...words, vary: (rules) => ({ ...rules, [role]: { ...rules[role], ...changed } }) };
}

const noWindow = wrongly(
  'replica',
  { takesEffectAt: (slot) => slot + 1 },
  {
    id: 'no-window',
    alsoKnownAs: ['BL-60'],
    title: 'A new configuration takes effect at once',
    breaks: 'PM-configuration',
  },
);

const beyondWindow = wrongly(
  'replica',
  { hasRoom: () => true },
  {
    id: 'beyond-the-window',
    alsoKnownAs: [],
    title: 'A replica proposes as far ahead as it likes',
    breaks: 'PM-window',
  },
);

const neverAsksAgain = wrongly(
  'replica',
  { asksAgain: false },
  {
    id: 'replica-asks-once',
    alsoKnownAs: ['BL-62'],
    title: 'A replica never proposes again',
    breaks: null,
  },
);

const noScout = wrongly(
  'leader',
  { isAdopted: ({ adoptedIn }) => adoptedIn.length > 0 },
  {
    id: 'no-scout-for-new-acceptors',
    alsoKnownAs: [],
    title: 'A leader sends no scout to new acceptors',
    breaks: 'MP-quorum',
  },
);

const wishFirst = wrongly(
  'leader',
  {
    respect: (own, { value, configuration: { since } }) =>
      own ?? { value, since, asked: null, decided: false },
  },
  {
    id: 'wish-beats-accepted',
    alsoKnownAs: [],
    title: 'A leader’s own wish beats what was accepted',
    breaks: 'MP-safe-command',
  },
);

const onePromise = wrongly(
  'scout',
  { isAdopted: () => true },
  {
    id: 'scout-needs-one',
    alsoKnownAs: ['BL-58'],
    title: 'A scout returns after one promise',
    breaks: 'MP-quorum',
  },
);

const storesAll = wrongly(
  'acceptor',
  {
    acceptedAfterRefusal: ({ accepted }, { ballot, slot, value, configuration }) =>
      setAt(accepted, slot, { ballot, value, configuration }),
  },
  {
    id: 'stores-every-pvalue',
    alsoKnownAs: ['BL-59'],
    title: 'What is refused is stored',
    breaks: 'MP-accept-guard',
  },
);

const stalePreempts = wrongly(
  'commander',
  { isPreempted: (_, { accepted }) => !accepted },
  {
    id: 'lower-ballot-preempts',
    alsoKnownAs: ['BL-61'],
    title: 'A commander gives up for a lower ballot',
    breaks: null,
  },
);

const endlessLease = wrongly(
  'lease',
  { isValid: ({ granted }) => granted > 0 },
  {
    id: 'lease-never-ends',
    alsoKnownAs: ['BL-66'],
    title: 'A replica reads on after its lease',
    breaks: 'PM-one-lease',
  },
);

/** The bug lab of PMMC, without the service above it. */
export const PMMC_BUG_LAB: readonly WrongRuleGroup<PmmcRules>[] = [
  { role: 'Replica', rules: [noWindow, beyondWindow, neverAsksAgain, endlessLease] },
  { role: 'Acceptor', rules: [storesAll] },
  { role: 'Leader, scout and commander', rules: [noScout, wishFirst, onePromise, stalePreempts] },
];

export const PMMC_WRONG_RULES: readonly WrongPmmcRule[] = PMMC_BUG_LAB.flatMap(
  ({ rules }) => rules,
);

/** A server that goes wrong in these ways, and in no other. */
export function wrongPmmcPeer(
  settings: Partial<Settings>,
  wrong: readonly WrongPmmcRule[],
): PmmcActor {
  return pmmcPeer(settings, varied(rightRulesOf({ ...DEFAULT_SETTINGS, ...settings }), wrong));
}
