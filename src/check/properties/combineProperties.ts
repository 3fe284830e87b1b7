import { getServerState, type ObservedStep } from '../../cluster/world';
import { getProtocolOf } from '../../protocols/registry';
import type { PropertyInfo, SafetyProperty } from './property';

/** Combines protocol-specific variants into one property. */
export function combineByProtocol(
  info: Pick<PropertyInfo, 'id' | 'says' | 'alsoKnownAs'>,
  variants: readonly SafetyProperty[],
): SafetyProperty {
  const variantFor = ({ outcome, after }: ObservedStep) => {
    const state = getServerState(after, outcome.node ?? 0);
    return variants.find(({ protocols }) => state && protocols.includes(getProtocolOf(state).name));
  };
  return {
    ...info,
    protocols: variants.flatMap(({ protocols }) => protocols),
    scope: 'server',
    of: 'server',
    concerns: (step, facts) => variantFor(step)?.concerns(step, facts) ?? false,
    check: (step, facts) => variantFor(step)?.check(step, facts) ?? null,
    prove: (step, facts, because) => variantFor(step)?.prove?.(step, facts, because) ?? {},
  };
}
