import { useContext, useMemo } from 'react';
import { useSession } from '../page/hooks/useSession';
import { useProtocolTerms } from '../page/hooks/useVocabulary';
import { buildLessonLog } from '../panels/log/buildLessonLog';
import type { Scenario } from '../scenario/format';
import type { Snapshot } from '../scenario/run';
import { getLessonTopics } from '../session/lessonTopics';
import type { SlideHighlight } from '../session/queries/slideHighlight';
import { formatAddress } from '../sim/address';
import { LogGrid } from '../ui/diagrams/log/LogGrid';
import { getCellText, type LogGridModel } from '../ui/diagrams/log/model';
import { useMediaQuery } from '../ui/useMediaQuery';
import { ClickActionButton, ServerClickAction } from './ClickActionButton';
import { ClickActionsContext } from './clickActionsContext';
import { revealsAnswer } from './revealsAnswer';
import { useTransitionFrame } from './useTransition';
import './presentationLog.css';

interface PresentationLogProps {
  readonly seq: number;
  readonly spotlight: SlideHighlight | null;
  readonly isAlone?: boolean;
}

/** The log grid on a slide, with the state that the lesson discusses. */
export function PresentationLog({ seq, spotlight, isAlone = false }: PresentationLogProps) {
  const destination = useSession((state) => state.snapshot);
  const { snapshot, before } = useTransitionFrame();
  const scenario = useSession((state) => state.scenario);
  const question = useSession((state) => state.lesson.question);
  const index = useSession((state) => state.lesson.slide);
  const labels = useProtocolTerms();
  const vocabulary = useSession(({ preferences }) => preferences.words);
  const { atCell } = useContext(ClickActionsContext);
  const isPhone = useMediaQuery('(max-width: 600px)');
  const { log, earlier } = useMemo(() => {
    const targets = spotlight?.targets ?? [];
    const isAsking = Boolean(question);
    const hidesChosen = (label: string) => revealsAnswer(question, label);
    const slide = { scenario, labels, vocabulary, slot: seq, targets, isPhone, isAlone, isAsking };
    const build = (snapshot: Snapshot) =>
      buildLessonLog({ ...slide, index, snapshot, hidesChosen });
    const final = build(destination);
    if (!before && snapshot === destination) return { log: final, earlier: null };
    // On the way to a slide, the grid already has that slide's columns.
    const { columnCount, valueLength, fields, footerLines } = final.model;
    const now = build(snapshot).model;
    const model =
      now.fields.length === fields.length
        ? { ...now, columnCount, valueLength, fields, footerLines }
        : final.model;
    return { log: { ...final, model }, earlier: before && build(before).model };
  }, [
    destination,
    snapshot,
    before,
    scenario,
    labels,
    vocabulary,
    seq,
    index,
    spotlight,
    isPhone,
    isAlone,
    question,
  ]);
  function renderAction(server: number, slot: number) {
    const action = atCell?.(server, slot);
    const column = slot - labels.first;
    const row = log.model.rows.findIndex(({ id }) => id === server);
    const describe = (model: LogGridModel) => getCellText(model.getColumn(column).cells[row]);
    if (earlier && describe(earlier) !== describe(log.model)) return <i className="slide-glow" />;
    return (
      action && (
        <ClickActionButton
          target={{ kind: 'cell', server, seq: slot }}
          name={`${formatAddress(server)}, ${labels.position} ${slot}`}
          action={action}
        />
      )
    );
  }
  function renderBandGlow(server: number, field: number) {
    const describe = ({ rows }: LogGridModel) =>
      rows.find(({ id }) => id === server)?.values[field]?.accessibleName;
    return earlier && describe(earlier) !== describe(log.model) && <i className="slide-glow" />;
  }
  return (
    <section
      className="presentation-log"
      aria-label="Log"
      data-region="Log"
      data-share={getShare(scenario)}
    >
      <LogGrid
        {...log}
        density="presentation"
        renderCellOverlay={renderAction}
        renderBandOverlay={renderBandGlow}
        renderNameOverlay={(server) => <ServerClickAction server={server} place="log" />}
      />
    </section>
  );
}

/** How much of the slide the log takes beside another diagram, if more than the default. */
function getShare(scenario: Scenario): 'most' | 'half' | undefined {
  const { slots, parts, garbageCollection, duplicates, window } = getLessonTopics(scenario);
  if (garbageCollection && scenario.cluster.peers <= 3 && slots.some((slot) => slot > 3))
    return 'most';
  const isWide = parts.has('store') && slots.some((slot) => slot > 1);
  return garbageCollection || duplicates || window || isWide ? 'half' : undefined;
}
