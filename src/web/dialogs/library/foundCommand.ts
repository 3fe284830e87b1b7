import type { LucideIcon } from 'lucide-react';

/** A command or an experiment that Search offers beside the lessons. */
export interface FoundCommand {
  readonly label: string;
  readonly hint: string;
  /** Other words that one might look for it by. */
  readonly keywords: string;
  /** The glossary terms that it is also found by. */
  readonly terms?: readonly string[];
  /** It acts on one server, so a query that matches it only in part may have meant another. */
  readonly isForServer?: true;
  /** It destroys something, so only a query with this word finds it. */
  readonly requiredWord?: string;
  readonly icon?: LucideIcon;
  perform(): void;
}
