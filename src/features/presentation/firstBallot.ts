import type { Scenario } from '../../scenario/format';
import { getSlides } from '../../session/slides';

/** The first ballot named in a lesson, and the caption that names it. */
export interface FirstBallotMention {
  readonly text: string;
  /** "1.S1". */
  readonly name: string;
  readonly round: string;
  readonly server: string;
}

export function findFirstBallotMention(scenario: Scenario): FirstBallotMention | null {
  for (const { text } of getSlides(scenario)) {
    const [name, round, server] = /\b(\d+)\.(S\d)\b/.exec(text) ?? [];
    if (name && round && server) return { text, name, round, server };
  }
  return null;
}
