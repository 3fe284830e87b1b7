import type { OpenForeign } from '../../store/page/foreign';
import { type OpenLines, OWN_STRUCTS, PRESETS } from '../../store/page/logLines';
import { spaced } from '../../store/reading/words';

interface Props {
  readonly foreign: OpenForeign;
  onChange(lines: OpenLines): void;
}

/** What a verdict rests on, where the file may have been misread. */
export function Caveat({ foreign: { files, rules, account }, onChange }: Props) {
  const assumes = PRESETS.find((preset) => preset.rules === rules)?.assumes;
  const { length } = account.unread;
  return (
    <>
      {assumes && (
        <p>
          <strong>{assumes}</strong>{' '}
          <button
            type="button"
            className="button"
            onClick={() => onChange({ files, rules: OWN_STRUCTS.rules, reason: null })}
          >
            Name my fields…
          </button>
        </p>
      )}
      {length > 0 && (
        <p>
          <strong>{`This verdict leaves out ${length === 1 ? '1 line' : `${spaced(length)} lines`} that could not be read.`}</strong>
        </p>
      )}
    </>
  );
}
