import type { Bug } from '../../shared/bug.ts';
import type { MultiRules } from '../rules.ts';

export type MultiBug = Bug<MultiRules>;

type BugMetadata = Omit<MultiBug, 'applyTo'>;

type Role = 'acceptor' | 'learner' | 'leader';

/** Defines a bug that overrides some of one role's rules. `change` receives the correct rules. */
export function defineRoleBug<R extends Role>(
  role: R,
  change: (correct: MultiRules[R]) => Partial<MultiRules[R]>,
  metadata: BugMetadata,
): MultiBug {
  return {
    ...metadata,
    applyTo: (rules) => ({ ...rules, [role]: { ...rules[role], ...change(rules[role]) } }),
  };
}
