import type { FileKind } from '#coursework/lab-checker/input/fileKind';

const SUGGESTIONS: Readonly<Record<FileKind, string>> = {
  scenario: 'this is a scenario: use "paxoscope scenario"',
  playlist: 'this is a playlist: run "paxoscope" and open it in the page',
  history: 'this is a history of client calls: use "paxoscope linearizable"',
  trace: 'this is a trace: use "paxoscope check"',
  states: 'this is a model checker\'s trace: use "paxoscope check"',
  'tlc-text': 'this is TLC\'s output: use "paxoscope check" on the file from "-dumpTrace json"',
};

/**
 * Returns the error message for a file that was given to the wrong command. The message names the
 * command that handles this kind of file.
 */
export const suggestCommand = (kind: FileKind): string => SUGGESTIONS[kind];
