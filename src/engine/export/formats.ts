import type { WRITERS } from './writers.ts';

export interface ExportFormat {
  readonly id: keyof typeof WRITERS;
  /** The name of the format in the export menu. */
  readonly title: string;
  /** One sentence on what the format is for. */
  readonly summary: string;
  readonly extension: string;
  readonly type: string;
  /** Set if the format is available only for runs that have clerks (key/value clients). */
  readonly needsClerks?: true;
}

export const EXPORT_FORMATS: readonly ExportFormat[] = [
  {
    id: 'itf',
    title: 'ITF (Apalache, Quint)',
    summary: 'Every state of the run, for the viewers of TLA⁺ and Quint.',
    extension: '.itf.json',
    type: 'application/json',
  },
  {
    id: 'jepsen-json',
    title: 'Jepsen history (JSON)',
    summary:
      'The clients’ calls and results as Jepsen events, for paxoscope linearizable or your own checker.',
    extension: '.history.json',
    type: 'application/json',
    needsClerks: true,
  },
  {
    id: 'jepsen-edn',
    title: 'Jepsen history (EDN)',
    summary: 'The same events in EDN, the notation of Jepsen’s history.edn.',
    extension: '.history.edn',
    type: 'application/edn',
    needsClerks: true,
  },
  {
    id: 'shiviz',
    title: 'ShiViz log',
    summary: 'Every event with its vector clock, for ShiViz.',
    extension: '.shiviz.log',
    type: 'text/plain',
  },
  {
    id: 'chrome',
    title: 'Chrome trace',
    summary: 'Servers as threads and messages as arrows, for Perfetto.',
    extension: '.trace.json',
    type: 'application/json',
  },
  {
    id: 'mermaid',
    title: 'Mermaid sequence diagram',
    summary: 'Text that GitHub and many editors draw as a sequence diagram.',
    extension: '.mmd',
    type: 'text/plain',
  },
  {
    id: 'log',
    title: 'Event log',
    summary: 'One sentence per event.',
    extension: '.log.txt',
    type: 'text/plain',
  },
];
