import { formatThousands } from '../../paxos/ruleText';
import { CUSTOM_STRUCTS_PRESET, LINE_RULE_PRESETS, type OpenedLogLines } from './logLines';
import type { OpenedTrace } from './traceState';

interface Props {
  readonly imported: OpenedTrace;
  onChange(lines: OpenedLogLines): void;
}

/**
 * Warns where the file may have been misread: assumptions of the pattern preset, and unparsed
 * lines.
 */
export function VerdictCaveats({ imported: { files, rules, lineStats }, onChange }: Props) {
  const assumes = LINE_RULE_PRESETS.find((preset) => preset.rules === rules)?.assumes;
  const { length } = lineStats.unread;
  return (
    <>
      {assumes && (
        <p>
          <strong>{assumes}</strong>{' '}
          <button
            type="button"
            className="button"
            onClick={() => onChange({ files, rules: CUSTOM_STRUCTS_PRESET.rules, reason: null })}
          >
            Name my fields…
          </button>
        </p>
      )}
      {length > 0 && (
        <p>
          <strong>{`This verdict leaves out ${length === 1 ? '1 line' : `${formatThousands(length)} lines`} that could not be read.`}</strong>
        </p>
      )}
    </>
  );
}
