import { expect, test } from 'vitest';
import { LESSON_IDS, loadBundled } from '#testing/engine/scenario/catalogue.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';
import { createRun } from '../../scenario/run.ts';
import { summarizeEvent } from './eventSummary.ts';
import { type EventNarration, narrateSummary } from './narrator.ts';

const textOf = ({ headline, details, chosen }: EventNarration): string =>
  [headline, ...details.map(({ text }) => text), chosen ?? ''].join('\n');

/** The narration of a lesson's first events, in both vocabularies. */
function collectTexts(id: string, max: number) {
  const run = createRun(loadBundled(id));
  const pairs: { papers: string; dslabs: string }[] = [];
  let snapshot = run.initial;
  for (let event = run.next(snapshot); event && pairs.length < max; event = run.next(snapshot)) {
    const { state, record } = run.step(snapshot, event);
    const account = summarizeEvent(event, record, snapshot, state);
    pairs.push({
      papers: textOf(narrateSummary(account, 'papers')),
      dslabs: textOf(narrateSummary(account, 'dslabs')),
    });
    snapshot = state;
  }
  return pairs;
}

const count = (text: string, word: RegExp) => text.match(word)?.length ?? 0;

/** Terms that only the papers' vocabulary uses. */
const OF_THE_PAPERS = /\b(?:un)?decid|\bdecision|\bappl(?:y|ied|ies|ying)\b/gi;
/** The papers' terms for what DSLabs calls chosen. */
const KNOWN_TO_ONE =
  /\bdecided\b|\bdecides (?:so|that value)\b|accepted to chosen|one knows to be chosen/gi;
const CHOSEN = /(?<!-)\bchosen\b/gi;

test.each(sampleCases(LESSON_IDS))('%s is narrated in one vocabulary', (id) => {
  const lesson = collectTexts(id, 250);
  expect(lesson).not.toEqual([]);
  for (const { papers, dslabs } of lesson) {
    expect(dslabs).not.toMatch(OF_THE_PAPERS);
    expect(dslabs).not.toContain('[object');
    // In DSLabs, "chosen" must refer only to what one server knows.
    expect(count(dslabs, CHOSEN), dslabs).toBe(count(papers, KNOWN_TO_ONE));
  }
});
