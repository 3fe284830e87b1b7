import { isFieldPart } from '#coursework/lab-checker/lines/fieldNames';
import {
  MAPPABLE_KINDS,
  parseLineRules,
  setMessageKind,
} from '#coursework/lab-checker/lines/lineRules';
import { normalizeTypeName } from '#coursework/lab-checker/lines/messageNames';

const KIND_LABELS: Readonly<Record<string, string>> = {
  prepare: 'prepare (1a)',
  promise: 'promise (1b)',
  accept: 'accept request (2a)',
  accepted: 'accepted (2b)',
  reject: 'rejection',
  decided: 'decision',
  forward: 'forwarded command',
  ignore: 'not part of Paxos',
};

const MAX_NAMES = 40;

/**
 * Returns the message names that the user can map to Paxos message kinds: the unrecognized names in
 * the log, and those that the patterns already map.
 */
export function listMappableNames(patterns: string, unknownNames: readonly string[]): string[] {
  const mapped = [...patterns.matchAll(/^[ \t]*(\S+)[ \t]+=(.*)$/gm)].flatMap(
    ([, word = '', list = '']) =>
      isFieldPart(word) ? [] : list.split(',').map((name) => name.trim()),
  );
  const names = [...mapped, ...unknownNames.slice(0, MAX_NAMES)].filter(Boolean);
  return [...new Map(names.map((name) => [normalizeTypeName(name), name])).values()].sort();
}

interface Props {
  readonly names: readonly string[];
  readonly patterns: string;
  onChange(patterns: string): void;
}

/** A select for each message name, which adds a line such as "promise = Paxos1b" to the patterns. */
export function MessageMappingFields({ names, patterns, onChange }: Props) {
  const kinds = parseLineRules(patterns).names;
  return (
    <fieldset className="trace-fields">
      <legend>What are these messages?</legend>
      {names.map((name) => {
        const kind = kinds.get(normalizeTypeName(name));
        return (
          <label key={name}>
            <code className="mono">{name}</code>
            <select
              className="select"
              value={kind ?? ''}
              onChange={({ target }) =>
                onChange(setMessageKind(patterns, name, target.value || null))
              }
            >
              <option value="">unknown</option>
              {[...new Set([...MAPPABLE_KINDS, ...(kind ? [kind] : [])])].map((option) => (
                <option key={option} value={option}>
                  {KIND_LABELS[option] ?? option}
                </option>
              ))}
            </select>
          </label>
        );
      })}
    </fieldset>
  );
}
