/** By property id, the bugs that violate it, the most common mistakes first. */
export const BASIC_BUGS_BY_PROPERTY: Readonly<Record<string, readonly string[]>> = {
  'SD-promise-monotone': ['amnesia-np'],
  'SD-accept-guard': ['no-promise-check', 'accept-keeps-np', 'amnesia-np'],
  'SD-no-invention': ['one-register', 'amnesia-vote'],
  'SD-number-unique': ['same-ballots'],
  'SD-one-value-per-n': ['ballot-reused', 'same-ballots'],
  'SD-quorum-distinct': ['small-quorum', 'majority-of-replies', 'stale-promise'],
  'SD-P2c': ['keep-own-value', 'lowest-ballot-wins', 'first-reply-wins'],
  'SD-learned-chosen': ['small-vote-quorum', 'count-rejections', 'stale-vote'],
  'SD-future': ['keep-own-value', 'stale-promise'],
  'SD-agreement': ['keep-own-value', 'small-vote-quorum'],
};
