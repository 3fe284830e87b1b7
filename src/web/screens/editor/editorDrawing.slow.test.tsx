// @vitest-environment happy-dom
import { expect, onTestFinished, test } from 'vitest';
import type { DraftQuestion } from '#engine/history/captionedBranch';
import { decodeScenario, type Scenario } from '#engine/scenario/format/index';
import { decodeRunLink } from '#engine/scenario/sharing/link/codec';
import { resolveLinkScenario } from '#engine/scenario/sharing/link/sharedRun';
import { resolveSlideOptions } from '#engine/session/lesson/slideOptions';
import { renderWithSession, stepTimes } from '../../../testing/web/services/renderPage.testkit.tsx';
import { OffscreenSlide } from '../../dialogs/share/image-export/OffscreenSlide.tsx';
import { useLessonDraft } from '../../hooks/useLessonDraft.ts';
import { encodeDraftLessonLink, recordDraftAsLesson } from '../../services/drafts/recordDraft.ts';
import { selectionTargetSchema } from '../../services/url/sessionLink.ts';
import { type DraftDisplay, useDraftDisplay } from '../../slides/useDraftDisplay.ts';

const start = (seq: number): object => ({ start: { peer: 'S1', seq, value: 'x' } });

async function openEditor(cluster: object, script: readonly unknown[]) {
  const now = {} as { draft: ReturnType<typeof useLessonDraft>; preview: DraftDisplay };
  // biome-ignore lint/correctness/noComponentHookFactories: It is created once for a test, never during a render.
  function Probe(): null {
    now.draft = useLessonDraft();
    now.preview = useDraftDisplay(now.draft);
    return null;
  }
  return { now, ...(await renderWithSession(<Probe />, cluster, script)) };
}

test('the keys survive rewording and moving, in a file and in a link', async () => {
  const keys = {
    point: [{ sent: { kind: 'prepare', nth: 1 } }],
    draw: ['slots'],
    hide: ['past', { kind: 'promise' }],
  };
  const ask = { question: 'Q?', options: ['a', 'b'], answer: 0, because: 'So.', ...keys };
  const script = [
    start(0),
    { say: { text: 'One', machines: 'S2', ...keys } },
    { ask },
    { deliver: {} },
  ];
  const { now, session, act } = await openEditor({}, script);
  await act(() => stepTimes(session, 2));
  await act(() => session.playback.seek(1));
  await act(() => now.draft.write({ ...now.draft.slide, text: 'Two' }));
  await act(() =>
    now.draft.writeQuestion({ ...(now.draft.questions[0] as DraftQuestion), question: 'R?' }),
  );
  await act(() => now.draft.move(now.draft.slide, 1));

  const { text } = await recordDraftAsLesson(session, session.draft.getState());
  const encoded = encodeDraftLessonLink(session, session.draft.getState());
  const decoded = decodeRunLink(encoded.ok ? encoded.text : '', selectionTargetSchema);
  for (const opened of [
    decodeScenario(text),
    decoded.ok && resolveLinkScenario(decoded.link, null),
  ])
    expect((opened as { scenario: Scenario }).scenario.script.slice(-2)).toMatchObject([
      { verb: 'say', arg: { text: 'Two', machines: 'S2', ...keys } },
      { verb: 'ask', arg: { question: 'R?', ...keys } },
    ]);
});

test('keys can be set before the caption is typed', async () => {
  const { now, act } = await openEditor({}, []);
  await act(() => now.draft.writeStop({ ...now.draft.slide, hide: ['dropped'] }));
  expect(now.preview.display.options.showsDropped).toBe(false);
});

test.each([
  [0, 'messages', 'timeline'],
  [1, 'ballots', 'timeline log'],
  [1, 'cluster', 'cluster log'],
])(
  'with %d clients and the picture %s, a new draft draws %s',
  async (clerks, picture, expected) => {
    const { now, session, act } = await openEditor({ clerks }, []);
    await act(() => session.choosePicture(picture));
    const request = { type: 'start', seq: 0, value: 'x' } as const;
    await act(() => session.actions.perform({ type: 'call', node: 1, request }, 'Start'));
    await act(() => now.draft.write({ ...now.draft.slide, text: 'One' }));
    const { scenario } = await recordDraftAsLesson(session, session.draft.getState());
    expect(resolveSlideOptions(scenario, { slide: 0 }).diagrams.join(' ')).toBe(expected);
  },
);

test('the preview of a new lesson is what will be presented', async () => {
  const { now, session, act } = await openEditor({}, []);
  await act(() => session.choosePicture('cluster'));
  const diagrams: string[] = [];
  for (const seq of [0, 1]) {
    const request = { type: 'start', seq, value: 'x' } as const;
    await act(() => session.actions.perform({ type: 'call', node: 1, request }, 'Start'));
    diagrams.push(now.preview.display.options.diagrams.join(' '));
  }
  expect(diagrams).toEqual(['cluster', 'cluster log']);
  await act(() => now.draft.write({ ...now.draft.slide, text: 'Two instances.' }));
  const { scenario } = await recordDraftAsLesson(session, session.draft.getState());
  expect(now.preview.display.options).toEqual(resolveSlideOptions(scenario, { slide: 0 }));
  expect(now.preview.display.options.outline.slotCount).toBe(2);
});

test.each([false, true])(
  'an image between two slides has the diagrams of the one before (edited: %s)',
  async (isEdited) => {
    Object.defineProperty(document, 'fonts', {
      configurable: true,
      value: Object.assign(new EventTarget(), { ready: new Promise(() => {}) }),
    });
    // Later test files share this document.
    onTestFinished(() => void Reflect.deleteProperty(document, 'fonts'));
    const [before, after] = ['timeline', 'log'].map((one) => ({ say: { text: one, show: [one] } }));
    const script = [start(0), before, { deliver: {} }, { deliver: {} }, after];
    const slide = <OffscreenSlide what="Presentation" hasCaption onReady={() => {}} />;
    const { session, act } = await renderWithSession(slide, {}, script);
    await act(() => stepTimes(session, 2));
    const { run } = session.record.getCurrentRun();
    const draft = { run, title: 'Mine', summary: null, notes: [], questions: [] };
    if (isEdited) await act(() => session.draft.setState(draft, true));
    const read = (selector: string) => document.querySelector<HTMLElement>(selector);
    expect(read('.slide-diagrams')?.dataset.diagrams).toBe('timeline');
    expect(read('.presentation-caption')?.textContent).toBe('timeline');
  },
);
