import type { ReactNode } from 'react';
import type {
  ImportedPropertyVerdict,
  ImportedViolation,
} from '#coursework/lab-checker/properties/property';
import { formatLineReference } from '#coursework/lab-checker/trace';
import type { RelatedBug } from '#coursework/lab-checker/verdict/relatedBugs';
import type { RunVerdict } from '#coursework/lab-checker/verdict/verdict';
import type { CheckedRun } from '#coursework/lab-checker/verdict/verdictText';
import { toPhrase } from '#protocols/shared/phrase';
import { usePhraseFormatter } from '../../../hooks/useVocabulary.ts';
import { CitingText, type LineLinks } from './CitingText.tsx';
import { LessonLink } from './LessonLink.tsx';

interface Props {
  readonly run: CheckedRun;
  readonly verdict: RunVerdict;
  readonly readSummary: string;
  /** The simulator's built-in bugs that cause the same kind of violation as the one being shown. */
  readonly bugs: readonly RelatedBug[];
  readonly links: LineLinks;
  onExplain(violation: ImportedViolation): void;
}

const HOW_TO_CHECK: Readonly<Record<string, string>> = {
  'SD-number-unique': 'It needs the prepare or accept requests, with their senders.',
  'SD-quorum-distinct':
    'It needs a proposal that depends on promises: an accept request, or a vote in a complete log with promises.',
  'SD-P2c': 'It needs a proposal and the promises of a majority.',
};

/**
 * The details of a log's verdict: what was read, what was assumed, and the result for each safety
 * property, listed by its code.
 */
export function CheckDetails({
  run,
  verdict,
  readSummary,
  bugs,
  links,
  onExplain,
}: Props): ReactNode {
  const text = usePhraseFormatter();
  const { trace, checkResult } = run;
  const { assumptions, checkSummary, validity } = verdict;
  // Leave out the notes that the verdict above already shows.
  const onCard = [
    ...verdict.leads.map((lead) => lead.text),
    ...(verdict.verdict === 'ok' ? checkResult.notes : []),
  ];
  const notes = verdict.notes.filter((note) => !onCard.includes(note));
  const isValidityOnCard = verdict.verdict === 'ok' || validity.status === 'warning';
  const summaries = [readSummary, checkSummary, ...(isValidityOnCard ? [] : [validity.message])];

  function describe({ property, judged, untold, violation, doubt }: ImportedPropertyVerdict) {
    if (violation)
      return (
        <button type="button" className="trace-link" onClick={() => onExplain(violation)}>
          <b>{`Violated on ${formatLineReference(trace, violation.line)}`}</b>
        </button>
      );
    if (doubt)
      return (
        <b>
          <CitingText
            text={`May be violated on ${formatLineReference(trace, doubt.line)}.`}
            links={links}
          />
        </b>
      );
    if (judged > 0) return 'No violation.';
    return (
      <>
        <b>Not checked.</b>{' '}
        {untold > 0
          ? 'It depends on lines that may be missing.'
          : (HOW_TO_CHECK[property] ?? 'No line is relevant to it.')}
      </>
    );
  }

  const rank = ({ violation, doubt, judged }: ImportedPropertyVerdict) =>
    violation ? 0 : doubt ? 1 : judged === 0 ? 2 : 3;
  return (
    <>
      <p>
        <CitingText text={[...summaries, ...notes].join(' ')} links={links} />{' '}
        {assumptions.length > 0 && `Assumed: ${assumptions.join(' ')}`}
      </p>
      <ul>
        {checkResult.verdicts
          .toSorted((a, b) => rank(a) - rank(b))
          .map((it) => (
            <li key={it.property}>
              <code>{`${it.property}:`}</code> {text(toPhrase(it.says))} {describe(it)}
            </li>
          ))}
      </ul>
      {bugs.length > 0 && (
        <p>
          {'Bugs that cause this violation: '}
          {bugs.map(({ title, lesson }) => (
            <LessonLink key={lesson} id={lesson}>
              {text(toPhrase(title))}
            </LessonLink>
          ))}
        </p>
      )}
    </>
  );
}
