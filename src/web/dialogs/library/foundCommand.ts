import type { LucideIcon } from 'lucide-react';

/** A command or an experiment that Search offers beside the lessons. */
export interface FoundCommand {
  readonly label: string;
  readonly hint: string;
  /** Other words that one might look for it by. */
  readonly keywords: string;
  /** The glossary terms that it is also found by. */
  readonly terms?: readonly string[];
  readonly icon?: LucideIcon;
  perform(): void;
}
