import { getText } from '../../../web/diagrams/timeline/types/marks.ts';
import { buildSandboxTimeline, layOutSandboxTimeline } from './sandboxPicture.testkit.ts';

/**
 * The size of the timeline with its log, in px: beside the sidebar in a 1366×768 window, and in an
 * embed of 720×450.
 */
export const SCREENS = {
  laptop: { width: 1090, height: 380, em: 14 },
  embed: { width: 696, height: 240, em: 14 },
};

/** Lays out the timeline's *Messages* view as the page shows it with the run's current caption. */
export const layOutCaptioned = ({ session }, screen = SCREENS.laptop) =>
  layOutSandboxTimeline(session, screen, buildSandboxTimeline(session, 'messages'));

export const listLabels = ({ labels }) => labels.map(({ request }) => getText(request.rows));

const FACTS = { higherBallot: /\d\.S\d/, noVote: /no vote|accepted/ };

/**
 * Returns an error message for each message that the caption cites but the timeline does not show.
 * It must have a visible arrow, and a label or heading that states the cited fact.
 */
export function findUnlabelled({ arrows, labels, phases, width }, { citations }) {
  return citations.flatMap(({ ids, fact }) => {
    const placed = arrows.find(
      ({ arrow, x1, x2 }) => ids.includes(arrow.id) && x1 <= x2 && x2 > 0 && x1 < width,
    );
    if (!placed) return `message ${ids} is not drawn`;
    // One label serves all the copies of a broadcast.
    const isCopy = (other) =>
      other?.sent.step === placed.arrow.sent.step &&
      getText(other.lines) === getText(placed.arrow.lines);
    const texts = [
      ...labels.flatMap(({ request }) =>
        ids.includes(request.arrow?.id) || isCopy(request.arrow) ? getText(request.rows) : [],
      ),
      ...phases.flatMap(({ phase }) =>
        phase.broadcastIds.some((id) => ids.includes(id)) ? getText([phase.heading]) : [],
      ),
    ];
    return texts.some((text) => (FACTS[fact] ?? /\w/).test(text))
      ? []
      : `${placed.arrow.name} is labelled “${texts}”`;
  });
}
