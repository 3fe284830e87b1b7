import { formatCheckTotal, printCheckLine } from './checkOutput.ts';
import { checkTraceFiles } from './checkTraceFiles.ts';
import { readCommandLine } from './command.ts';
import { escapeControls } from './escapeControls.ts';

const STATUSES = { invalid: 2, violation: 1, inconclusive: 3, ok: 0 };

const args = readCommandLine({
  name: 'check',
  about:
    'Checks the log of your own Paxos implementation. Several files are one trace. Prints one line per run, and details on standard error.',
  flags: {
    patterns: { about: 'patterns for your log format, as saved by the page', isFile: true },
    acceptors: {
      about: 'the peers that vote, as your log names them (2,3,4), or n for the first n',
      takes: 'LIST',
    },
  },
  statuses: STATUSES,
  statusRule: 'the first that applies to any run',
});

if (args) {
  const lines = await checkTraceFiles(args.files, {
    patternsFile: args.paths.patterns,
    acceptors: args.texts.acceptors,
  });
  for (const line of lines)
    if (args.json) console.log(escapeControls(JSON.stringify(line)));
    else printCheckLine(line);
  const total = args.json ? null : formatCheckTotal(lines);
  if (total) console.error(total);
  const applies = ([verdict]: [string, number]) => lines.some((line) => line.verdict === verdict);
  process.exitCode = Object.entries(STATUSES).find(applies)?.[1] ?? STATUSES.invalid;
}
