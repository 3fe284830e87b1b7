import type { ExportResult } from './boundedBuffer';
import { writeChromeTrace } from './chromeTrace';
import { writeEventLog } from './eventLog';
import { writeItf } from './itf/write';
import { writeJepsenEdn, writeJepsenJson } from './jepsen/write';
import { writeMermaid } from './mermaid';
import type { RecordedRun, StepDescriber } from './recordedRun';
import { writeShiViz } from './shiviz';

export type Writer = (run: RecordedRun, describe: StepDescriber) => ExportResult;

/** The writer of each export format. The page downloads them at the first export. */
export const WRITERS = {
  itf: (run) => writeItf(run),
  'jepsen-json': (run) => writeJepsenJson(run),
  'jepsen-edn': (run) => writeJepsenEdn(run),
  shiviz: writeShiViz,
  chrome: (run) => writeChromeTrace(run),
  mermaid: (run) => writeMermaid(run),
  log: writeEventLog,
} satisfies Record<string, Writer>;
