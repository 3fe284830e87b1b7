import { downloadFile } from '../../../design-system/downloadFile.ts';

export function SavePatternsButton({ patterns }: { patterns: string }) {
  return (
    <button
      type="button"
      className="button"
      title="For paxoscope check --patterns patterns.txt"
      disabled={patterns.trim() === ''}
      onClick={() => downloadFile('patterns.txt', 'text/plain', `${patterns}\n`)}
    >
      Save patterns
    </button>
  );
}
