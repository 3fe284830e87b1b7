import { least, range, sum } from 'd3-array';
import type { Address } from '#simulator/address';
import { getPeerName, type ImportedStep, type ImportedTrace } from '../trace.ts';
import { citeLines } from './sentenceParts.ts';

/**
 * Returns a note if the log has more peers than its cluster line declares. If peers are numbered,
 * the note points at a number beyond the declared ones. If they are named, it points at the name on
 * the fewest lines, since a misspelt name is rare.
 */
export function noteExtraPeers(trace: ImportedTrace): string[] {
  const { declaredPeers, peers, steps, hasNamedPeers } = trace;
  if (declaredPeers === undefined || peers <= declaredPeers) return [];
  const countLines = (peer: Address) => sum(steps, (step) => Number(mentions(step, peer)));
  const suspect = (hasNamedPeers && least(range(1, peers + 1), countLines)) || peers;
  const step = steps.find((it) => mentions(it, suspect));
  const place = step ? ` ${citeLines(trace, step.line)}` : '';
  return [
    `The log has ${peers} peers, but its cluster line declares ${declaredPeers}. Check that number, and whether ${getPeerName(trace, suspect)}${place} is a mistake.`,
  ];
}

const mentions = ({ peer, from, to }: ImportedStep, address: Address): boolean =>
  peer === address || from === address || to === address;
