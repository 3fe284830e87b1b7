/** By property id, the bugs that violate it, the most common mistakes first. */
export const PMMC_BUGS_BY_PROPERTY: Readonly<Record<string, readonly string[]>> = {
  'SD-accept-guard': ['stores-every-pvalue'],
  'SD-quorum-distinct': ['scout-needs-one'],
  'SD-P2c': ['wish-beats-accepted'],
  'SD-future': ['wish-beats-accepted', 'scout-needs-one'],
  'SD-agreement': ['no-window', 'wish-beats-accepted'],
};
