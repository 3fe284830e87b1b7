import { findBug } from '#engine/scenario/bugCatalogue';
import { getBugLessonId } from '#engine/scenario/bugLesson';
import { getProtocol } from '#protocols/registry/protocols';
import type { ImportedTrace } from '../trace.ts';
import type { Advice } from './advice.ts';

type Protocol = ImportedTrace['protocol'];

/** A built-in bug that causes the same violation, and the id of its lesson. */
export interface RelatedBug {
  readonly title: string;
  readonly lesson: string;
}

/**
 * Returns the built-in bugs that cause the same violation as the one in the trace. Bugs that lose
 * state in a crash are left out, unless the trace shows a crash.
 */
export function findBugsThatFit(
  { protocol, steps }: ImportedTrace,
  { property, causeCode }: Advice,
): readonly RelatedBug[] {
  // A missing guard looks the same as a promise that was forgotten.
  if (causeCode === 'forgetting' && property !== 'SD-accept-guard') return [];
  const hasCrash = steps.some(({ act }) => act === 'crash' || act === 'restart');
  return findRelatedBugs(protocol, property).filter(
    ({ lesson }) => hasCrash || !lesson.includes('amnesia'),
  );
}

export function findRelatedBugs(protocol: Protocol, property: string): readonly RelatedBug[] {
  return (getProtocol(protocol).likelyBugs[property] ?? []).map((id) => {
    return { title: findBug(protocol, id)?.title ?? id, lesson: getBugLessonId(protocol, id) };
  });
}
