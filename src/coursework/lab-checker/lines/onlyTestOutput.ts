import { splitLines, type TextFile } from './logEntries.ts';
import { parseTestOutput } from './testOutput.ts';

/** What the labs' own code prints, apart from the test runners' lines. */
const LAB_OUTPUT: readonly RegExp[] = [
  // A failed check in Go or Java.
  /^\s*\w+_test\.go:\d+: |^\s+at [\w.$/]+\(|^[\w.$]+(Error|Exception)\b/,
  // Go's RPC library, on an unreliable network.
  /\b(dial|read|write|accept) unix |\brpc(\.Register)?: |\bmethod \w+ (has|reply|argument) /,
  // DSLabs' progress.
  /^\s*(Explored: |Maximum client wait time: )/,
];

/** An event names a peer, a ballot or a slot, so a line without a number is none. */
const mayBeEvent = (line: string): boolean =>
  /\d/.test(line) && !LAB_OUTPUT.some((output) => output.test(line));

/** How to get events logged, if the files have only what a lab's tests print. Otherwise null. */
export function adviseOnTestOutput(files: readonly TextFile[]): string | null {
  let runner: 'go' | 'dslabs' | null = null;
  for (const { text } of files)
    for (const line of splitLines(text)) {
      const output = parseTestOutput(line);
      if (output === null && mayBeEvent(line)) return null;
      if (output?.type === 'test') runner = output.runner;
      if (output?.type === 'subtest' || output?.type === 'test-end') runner ??= 'go';
    }
  return runner && `this is only the output of tests, without Paxos events: ${ADVICE[runner]}`;
}

const ADVICE = {
  go: 'add trace.go to your package, log events as "Checking your lab" in the manual shows, and check the paxos.jsonl that it writes',
  dslabs: 'run the tests with "--log-level FINEST", and save their output with "> paxos.log 2>&1"',
} as const;
