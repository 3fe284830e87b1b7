import { findBug } from '../scenario/bugCatalogue';
import { getBugLessonId } from '../scenario/bugLesson';
import type { ImportedTrace } from './trace';

type Protocol = ImportedTrace['protocol'];

/** Built-in bugs that violate each property, the most common mistakes first. */
const BUGS_BY_PROPERTY: Readonly<Record<Protocol, Readonly<Record<string, readonly string[]>>>> = {
  basic: {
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
  },
  multi: {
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
  },
  pmmc: {
    'SD-accept-guard': ['stores-every-pvalue'],
    'SD-quorum-distinct': ['scout-needs-one'],
    'SD-P2c': ['wish-beats-accepted'],
    'SD-future': ['wish-beats-accepted', 'scout-needs-one'],
    'SD-agreement': ['no-window', 'wish-beats-accepted'],
  },
};

/** A built-in bug that causes the same violation, and the id of its lesson. */
export interface RelatedBug {
  readonly title: string;
  readonly lesson: string;
}

export function findRelatedBugs(protocol: Protocol, property: string): readonly RelatedBug[] {
  return (BUGS_BY_PROPERTY[protocol][property] ?? []).map((id) => {
    return { title: findBug(protocol, id)?.title ?? id, lesson: getBugLessonId(protocol, id) };
  });
}
