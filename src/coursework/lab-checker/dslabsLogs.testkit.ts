import { readFileSync } from 'node:fs';
import { checkFiles } from './checkFiles.ts';
import type { RunVerdict } from './verdict/verdict.ts';

export const fixture = (name: string): string =>
  readFileSync(new URL(`fixtures/dslabs-${name}`, import.meta.url), 'utf8');

export function checkRuns(text: string, patterns: string | null = null): readonly RunVerdict[] {
  const outcome = checkFiles([{ name: 'paxos.log', text }], { patterns }, (_, match) => match());
  if (outcome.type !== 'checked') throw new Error(outcome.reason);
  return outcome.log.verdict.runs;
}

export const check = (text: string, patterns?: string): RunVerdict =>
  checkRuns(text, patterns)[0] as RunVerdict;

export const outline = ({ violations, reasons }: RunVerdict): string =>
  [
    ...violations.map(({ property, line }) => `${property}@${line}`),
    ...reasons.map(({ code }) => code),
  ].join(' ') || 'ok';

export const logged = (direction: string, text: string): string =>
  `[FINEST ] [dslabs.framework.Node] Message${direction}(${text})`;

/**
 * Renames a field in the Java objects that a log prints, such as `slot` in `P2a(slot=1)`.
 * @param owner the class whose field is renamed, or '' for all classes
 */
export function rename(text: string, owner: string, field: string, name = 'thing'): string {
  const classes: string[] = [];
  return text.replace(/(\w+)\(|\)|\b(\w+)=/g, (token, opened, found) => {
    if (opened) classes.push(opened);
    else if (!found) classes.pop();
    return found === field && ['', classes.at(-1)].includes(owner) ? `${name}=` : token;
  });
}

export const FIELDS = Object.entries({
  '': 'ballot slot command log',
  P1a: 'ballot',
  P1b: 'ballot log',
  P2a: 'ballot slot command',
  P2b: 'ballot slot',
  Decision: 'slot command',
  Heartbeat: 'ballot log',
  Cell: 'ballot status command',
  Ballot: 'round owner',
}).flatMap(([owner, fields]) => fields.split(' ').map((field) => [owner, field] as const));
