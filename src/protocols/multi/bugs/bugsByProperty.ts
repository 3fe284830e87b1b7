/** By property id, the bugs that violate it, the most common mistakes first. */
export const MULTI_BUGS_BY_PROPERTY: Readonly<Record<string, readonly string[]>> = {
  'SD-promise-monotone': ['amnesia-np'],
  'SD-accept-guard': ['lower-ballot-accepted', 'same-ballots'],
  'SD-no-invention': ['new-ballot-wipes-votes', 'amnesia-vote'],
  'SD-number-unique': ['borrowed-ballot'],
  'SD-one-value-per-n': ['ballot-reused', 'slot-in-not-moved'],
  'SD-quorum-distinct': ['small-quorum', 'adopts-after-one-P1B', 'stale-promise'],
  'SD-P2c': ['ignore-P1B', 'merge-without-ballots'],
  'SD-learned-chosen': ['late-rejections', 'old-votes-count', 'any-vote-is-decided'],
  'SD-future': ['vote-keeps-old-value', 'ignore-P1B'],
  'SD-agreement': ['never-steps-down', 'late-rejections'],
};
