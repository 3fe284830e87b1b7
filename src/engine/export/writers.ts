import type { ExportResult } from './boundedBuffer.ts';
import { writeChromeTrace } from './chromeTrace.ts';
import { writeEventLog } from './eventLog.ts';
import { writeItf } from './itf/write.ts';
import { writeJepsenEdn, writeJepsenJson } from './jepsen/write.ts';
import { writeMermaid } from './mermaid.ts';
import type { RecordedRun, StepDescriber } from './recordedRun.ts';
import { writeShiViz } from './shiviz.ts';

export type Writer = (run: RecordedRun, describe: StepDescriber) => ExportResult;

/**
 * The function that writes each export format. The web app loads this module lazily, at the first
 * export.
 */
export const WRITERS = {
  itf: (run) => writeItf(run),
  'jepsen-json': (run) => writeJepsenJson(run),
  'jepsen-edn': (run) => writeJepsenEdn(run),
  shiviz: writeShiViz,
  chrome: (run) => writeChromeTrace(run),
  mermaid: (run) => writeMermaid(run),
  log: writeEventLog,
} satisfies Record<string, Writer>;
