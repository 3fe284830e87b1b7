import { type ReactElement, useEffect, useId, useRef, useState } from 'react';
import { getRoleInstance } from '#engine/history/branchRecords';
import { getRoleTitle } from '#protocols/shared/pseudocode';
import { type Address, formatAddress } from '#simulator/address';
import { ReferenceLink } from '../../components/ReferenceLink.tsx';
import { RichText } from '../../components/RichText.tsx';
import { Dialog } from '../../design-system/Dialog.tsx';
import { getTabPanelProps, TabBar } from '../../design-system/TabBar.tsx';
import { useWindowKeys } from '../../design-system/useWindowKeys.ts';
import { useSession, useSessionPart } from '../../hooks/useSession.ts';
import { CodeListing } from '../../panels/inspector/code/CodeListing.tsx';
import { useChartText } from '../../panels/inspector/roles/useChartText.ts';
import { REFERENCE_TITLE } from '../../services/url/referenceLink.ts';
import { useSlideDisplay } from '../../slides/useSlideDisplay.ts';
import {
  type CodePage,
  type CodeStep,
  findLatestStep,
  getSlideCode,
  isRoutineStep,
  markLines,
} from './slideCode.ts';
import './slideCodeDialog.css';

/**
 * A dialog with the lesson's pseudo-code. It highlights the latest step taken by the server that
 * the slide is about.
 */
export function SlideCodeDialog({ onClose }: { onClose(): void }): ReactElement {
  const record = useSessionPart('record');
  const { next, back } = useSessionPart('lessonPlayer');
  const scenario = useSession((state) => state.scenario);
  const snapshot = useSession((state) => state.snapshot);
  const eventIndex = useSession((state) => state.eventIndex);
  const lesson = useSession((state) => state.lesson);
  const prefix = useId();
  const { options, spotlight, seq } = useSlideDisplay();
  // A choice of server or page lasts for one slide.
  const [choice, setChoice] = useState<{ at: typeof lesson; server?: Address; page?: string }>();
  const picked = choice?.at === lesson ? choice : undefined;
  // A modal dialog blocks the page's shortcuts, so handle a presentation clicker's keys here.
  useWindowKeys((event) => {
    if (event.key !== 'PageDown' && event.key !== 'PageUp') return;
    event.preventDefault();
    (event.key === 'PageDown' ? next : back)();
  });

  const caption = lesson.leftAtSlide === null ? (lesson.question?.question ?? lesson.text) : null;
  const { pages, hidesBug } = getSlideCode(scenario, snapshot);
  const all = snapshot.world.nodes.map(({ address }) => address);
  const search = {
    seq: getRoleInstance(snapshot.protocol, seq),
    includesHeartbeats: options.showsHeartbeats || isRoutineStep(lesson, eventIndex, record),
  };
  const find = (servers: readonly Address[]) =>
    findLatestStep(pages, { ...search, servers }, eventIndex, record);
  const step = picked?.server
    ? find([picked.server])
    : (find([...(spotlight?.servers ?? [])]) ?? find(all));
  const server = picked?.server ?? step?.server;
  const page = pages.find(({ title }) => title === (picked?.page ?? step?.page)) ?? pages[0];
  return (
    <Dialog title="Pseudo-code" className="slide-code" onClose={onClose}>
      <ReferenceLink className="slide-code-reference" algorithm={snapshot.protocol}>
        {REFERENCE_TITLE}
      </ReferenceLink>
      <p className="slide-code-caption">
        <RichText text={caption ?? ''} />
      </p>
      <div className="slide-code-bar">
        {page && pages.length > 1 && (
          <TabBar
            name="Parts of the code"
            prefix={prefix}
            tabs={pages.map(({ title }) => ({ id: title, label: title }))}
            open={page.title}
            onOpen={(title) => setChoice({ ...picked, at: lesson, page: title })}
          />
        )}
        {hidesBug ? (
          <p>This is the correct protocol. This run does not follow it, so no step is marked.</p>
        ) : (
          <div className="slide-code-servers">
            <p role="status">{step ? 'Latest step of' : 'No step yet'}</p>
            {all.map((one) => (
              <button
                key={one}
                type="button"
                className="button"
                aria-pressed={one === server}
                onClick={() => setChoice({ at: lesson, server: one })}
              >
                {formatAddress(one)}
              </button>
            ))}
          </div>
        )}
      </div>
      {page && (
        <div
          className="slide-code-page"
          {...(pages.length > 1 && getTabPanelProps(prefix, page.title))}
        >
          <PageContent page={page} step={hidesBug ? null : step} seq={seq} />
        </div>
      )}
    </Dialog>
  );
}

interface PageContentProps {
  readonly page: CodePage;
  readonly step: CodeStep | null;
  readonly seq: number;
}

function PageContent({ page: { title, roles }, step, seq }: PageContentProps): ReactElement {
  const record = useSessionPart('record');
  const scenario = useSession((state) => state.scenario);
  const text = useChartText();
  const legend = roles.find((role) => role.legend)?.legend;
  const terms = roles.flatMap((role) => role.terms ?? []);
  const columns = useRef<HTMLDivElement>(null);
  const marked = `${title} ${step?.rules}`;
  // On a phone the roles are stacked, and may not all fit.
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs whenever other lines are marked
  useEffect(() => {
    columns.current?.querySelector('[aria-current]')?.scrollIntoView({ block: 'center' });
  }, [marked]);
  return (
    <>
      <div ref={columns} className="slide-code-columns">
        {roles.map((group) => (
          <section key={group.role}>
            {roles.length > 1 && <h3>{getRoleTitle(group)}</h3>}
            <CodeListing
              role={group.role}
              part={group.part}
              lines={markLines(group, step, seq, record, scenario)}
              changeLabel="idea"
            />
          </section>
        ))}
      </div>
      <div className="slide-code-notes">
        {legend && <p>{text(legend)}</p>}
        {terms.length > 0 && (
          <details
            onToggle={({ currentTarget }) => currentTarget.scrollIntoView({ block: 'nearest' })}
          >
            <summary>Terms</summary>
            {terms.map((term) => (
              <p key={term}>{text(term)}</p>
            ))}
          </details>
        )}
      </div>
    </>
  );
}
