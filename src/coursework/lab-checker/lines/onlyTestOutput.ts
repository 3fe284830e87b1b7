import { LAB_GUIDE } from '../labGuide.ts';
import { splitLines, type TextFile } from './logEntries.ts';
import { parseTestOutput } from './testOutput.ts';

/**
 * Patterns for the lines that the labs' supplied code prints, other than the test runners' own
 * lines.
 */
const LAB_OUTPUT: readonly RegExp[] = [
  // A failed check in Go or Java.
  /^\s*\w+_test\.go:\d+: |^\s+at [\w.$/]+\(|^[\w.$]+(Error|Exception)\b/,
  // Go's RPC library, on an unreliable network.
  /\b(dial|read|write|accept) unix |\brpc(\.Register)?: |\bmethod \w+ (has|reply|argument) /,
  // DSLabs' progress.
  /^\s*(Explored: |Maximum client wait time: )/,
];

/**
 * Whether the line could describe a Paxos event. An event names a peer, a ballot or a slot, so the
 * line must contain a number.
 */
const mayBeEvent = (line: string): boolean =>
  /\d/.test(line) && !LAB_OUTPUT.some((output) => output.test(line));

/**
 * Returns advice on how to log Paxos events, if the files contain only the output of a lab's tests.
 * Otherwise returns null.
 */
export function adviseOnTestOutput(files: readonly TextFile[]): string | null {
  let runner: 'go' | 'dslabs' | null = null;
  for (const { text } of files)
    for (const line of splitLines(text)) {
      const output = parseTestOutput(line);
      if (output === null && mayBeEvent(line)) return null;
      if (output?.type === 'test') runner = output.runner;
      if (output?.type === 'subtest' || output?.type === 'test-end') runner ??= 'go';
    }
  const names = files.map(({ name }) => name).join(', ');
  return (
    runner && `There are no Paxos events in ${names}, only the output of tests. ${ADVICE[runner]}`
  );
}

const ADVICE = {
  go: `Add trace.go to your package, and log events as ${LAB_GUIDE} shows. Then check the file paxos.jsonl that it writes.`,
  dslabs: 'Run the tests with "--log-level FINEST", and save their output with "> paxos.log 2>&1".',
} as const;
