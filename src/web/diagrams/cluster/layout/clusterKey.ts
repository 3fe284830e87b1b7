import { explainSigns, SIGN_GAP } from '../../keySigns.ts';
import type { ClusterModel } from '../types.ts';
import type { Scene } from './layoutScene.ts';

/**
 * Returns the text of the legend under the cluster diagram, which explains the symbols that are
 * currently drawn.
 */
export function formatClusterKey(model: ClusterModel, { messages, discTexts }: Scene): string {
  const servers = discTexts.length > 0 ? discTexts : model.servers;
  const parts = [
    ...messages.flatMap(({ lines, visibleLines }) => lines.slice(0, visibleLines).flat()),
    ...servers.flatMap(({ rows }) => rows.flatMap((row) => row.parts)),
    ...model.chosen.flatMap(({ label }) => label),
  ];
  return explainSigns({
    words: parts.filter(({ kind }) => kind !== 'value').map(({ text }) => text),
    chosenTerm: model.chosenTerm,
    hasLoss: messages.some(({ message }) => message.state === 'dropped'),
    hasTally: parts.some(({ kind }) => kind === 'dots'),
  }).join(SIGN_GAP);
}
