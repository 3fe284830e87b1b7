import { ChevronDown } from 'lucide-react';
import type { ReactElement, ReactNode } from 'react';
import type { DraftStop } from '#engine/history/lessonDraft';
import { LOG_PARTS, type LogPart } from '#engine/session/lesson/slideOptions';
import { getProtocol } from '#protocols/registry/protocols';
import { capitalize } from '#protocols/shared/protocolLabels';
import { Menu, MenuHeading, MenuItem } from '../../design-system/Menu.tsx';
import { useSession } from '../../hooks/useSession.ts';
import { useProtocolTerms } from '../../hooks/useVocabulary.ts';
import type { DraftDisplay } from '../../slides/useDraftDisplay.ts';
import {
  ACCEPTORS_CHOICE,
  ACTION_CHOICES,
  BUG_CHOICE,
  createLabelChoice,
  createMessageChoice,
  createPartChoice,
  type DrawingChoice,
  LABEL_CHOICES,
  MARK_CHOICES,
  toggleChoice,
  VOTES_CHOICES,
} from './drawingChoices.ts';
import { MachineItems } from './MachineItems.tsx';

interface DrawingMenusProps {
  readonly preview: DraftDisplay;
  /** Receives the slides and questions that have changed. */
  onChange(stops: readonly DraftStop[]): void;
}

/**
 * The lesson editor's *Draw* and *Log fields* menus. Their checkboxes edit the `draw`, `hide` and
 * `machines` keys of a slide or question.
 */
export function DrawingMenus(props: DrawingMenusProps): ReactElement {
  return (
    <>
      <DropDown label="Draw">
        <DrawItems {...props} />
      </DropDown>
      {props.preview.display.options.diagrams.includes('log') && (
        <DropDown label="Log fields">
          <LogItems {...props} />
        </DropDown>
      )}
    </>
  );
}

function DropDown(props: { readonly label: string; readonly children: ReactNode }): ReactElement {
  const trigger = (
    <button type="button" className="button">
      {props.label} <ChevronDown size={16} aria-hidden="true" />
    </button>
  );
  return <Menu trigger={trigger}>{props.children}</Menu>;
}

function DrawItems(props: DrawingMenusProps): ReactElement {
  const { edited, snapshot, display } = props.preview;
  const traced = useSession(({ trace }) => trace.messages);
  const hidden = display.options.hiddenMessages;
  const kinds = new Set(traced.slice(0, snapshot.world.sent).map(({ message }) => message.kind));
  const patterns = [...[...kinds].map((kind) => ({ kind })), ...hidden];
  const choices = [
    ...patterns.map(createMessageChoice),
    ...display.options.paleMessages.map(createLabelChoice),
  ];
  const messages = new Map(choices.map((one) => [one.label, one]));
  const hasBug = edited.scenario.cluster.broken.length > 0;
  return (
    <>
      <Choices {...props} heading="What happened" choices={ACTION_CHOICES} />
      <Choices {...props} heading="On labels" choices={LABEL_CHOICES} />
      <Choices
        {...props}
        heading="Marks"
        choices={[
          ...MARK_CHOICES,
          ...(display.options.diagrams.includes('votes') ? VOTES_CHOICES : []),
          ...(display.options.outline.reconfigures ? [ACCEPTORS_CHOICE] : []),
          ...(hasBug ? [BUG_CHOICE] : []),
        ]}
      />
      <MachineItems {...props} />
      <Choices {...props} heading="Messages" choices={[...messages.values()]} />
    </>
  );
}

function LogItems(props: DrawingMenusProps): ReactElement {
  const { protocol, clerks } = props.preview.edited.scenario.cluster;
  const { hasLeader, calls } = getProtocol(protocol);
  const applied = capitalize(useProtocolTerms().applied);
  const labels: Record<LogPart, string | false> = {
    done: !hasLeader && 'Done',
    min: hasLeader ? 'First slot kept' : 'Min',
    max: hasLeader ? 'Last slot' : 'Max',
    applied: (hasLeader || clerks > 0) && applied,
    heard: 'Progress heard from others',
    store: clerks > 0 && 'Key/value store',
    duplicates: clerks > 0 && 'Duplicate table',
    promise: hasLeader && 'Promise',
    waiting: 'Note on a hole',
    blocking: 'Note on blocked garbage collection',
    window: calls.includes('reconfigure') && 'Window',
  };
  const choices = LOG_PARTS.flatMap((part) => {
    const label = labels[part];
    return label ? createPartChoice(part, label) : [];
  });
  return <Choices {...props} heading="From this slide on" choices={choices} />;
}

interface ChoicesProps extends DrawingMenusProps {
  readonly heading: string;
  readonly choices: readonly DrawingChoice[];
}

function Choices({ preview, onChange, heading, choices }: ChoicesProps): ReactNode {
  const { edited, index, display } = preview;
  if (choices.length === 0) return null;
  return (
    <>
      <MenuHeading>{heading}</MenuHeading>
      {choices.map((choice) => {
        const stops = toggleChoice(edited, index, choice);
        return (
          <MenuItem
            key={choice.label}
            label={choice.label}
            checked={choice.isOn(display.options)}
            disabled={!stops}
            onSelect={(event) => {
              // The menu stays open for the next choice.
              event.preventDefault();
              onChange(stops?.filter((stop) => !edited.stops.includes(stop)) ?? []);
            }}
          />
        );
      })}
    </>
  );
}
