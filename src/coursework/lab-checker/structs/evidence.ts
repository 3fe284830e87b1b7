import { max } from 'd3-array';
import { isEmptyValue } from '../runs/emptyValues.ts';
import type { ImportedAction } from '../trace.ts';
import type { LoggedCall, StructRow, UnnamedStruct } from './collectStructs.ts';
import { isRejection, type Layout, readField } from './layouts.ts';

// Under the right layouts, a log's messages refer to each other. A vote repeats the instance and the
// ballot of its request, and a decision has the instance and the value of some proposal. This file
// rules out the layouts under which such references fail. A bug or a lost line makes some of them
// fail under the right layouts too, so a layout is ruled out only if another does far better.

/** A struct, with the layouts that it may still have. */
export interface Candidates {
  readonly struct: UnnamedStruct;
  readonly layouts: readonly Layout[];
}

/** The kinds of struct that the others can be compared with, the most informative first. */
const REFERENCE_ACTS: readonly ImportedAction[] = ['accept', 'accepted', 'prepare', 'promise'];

/** The number of messages of each struct that are compared with the reference struct. */
const SAMPLE_SIZE = 200;

/**
 * What the messages of a struct refer to under one layout. A key names an instance and possibly a
 * ballot, and a content also names a value or an earlier vote.
 */
interface References {
  readonly layout: Layout;
  readonly keys: readonly string[];
  readonly contents: readonly string[];
}

/** The layouts of one struct that fit, and the share of its references that they resolve. */
interface Fit extends Candidates {
  readonly share: number;
}

const toKey = (...parts: readonly unknown[]) => parts.join('\n');

function listReferences({ act, rows }: UnnamedStruct, layout: Layout): References {
  const [keys, contents]: [string[], string[]] = [[], []];
  // A rejection may carry another ballot than its request, and a start may never be proposed.
  const usable =
    act === 'start' || act === 'reject' ? [] : rows.filter((it) => !isRejection(it, layout));
  const stride = Math.ceil(usable.length / SAMPLE_SIZE);
  for (const row of usable.filter((_, i) => i % stride === 0)) {
    const [seq, n, v, na, va] = ['Seq', 'N', 'V', 'Na', 'Va'].map((it) =>
      readField(row, layout, it),
    );
    const proposer = act === 'decided' || n === undefined ? undefined : row.proposer;
    if (seq === undefined) continue;
    keys.push(toKey(row.test, seq, n, undefined, proposer));
    if (v !== undefined && act !== 'prepare') contents.push(toKey(row.test, seq, n, v, undefined));
    const isNoVote = /^\{?(-|0\b)/.test(na ?? '0') && (va === '-1' || isEmptyValue(va ?? ''));
    if (!isNoVote) contents.push(toKey(row.test, seq, na, va, undefined));
  }
  return { layout, keys, contents };
}

/** Returns everything that other messages may refer to, if these messages have this layout. */
function listTargets(rows: readonly StructRow[], layout: Layout): Set<string> {
  const targets = new Set<string>();
  for (const row of rows) {
    const [seq, n, v] = ['Seq', 'N', 'V'].map((field) => readField(row, layout, field));
    targets.add(toKey(row.test, seq, n, undefined, row.proposer));
    for (const ballot of [n, undefined])
      for (const value of [v, undefined])
        targets.add(toKey(row.test, seq, ballot, value, undefined));
  }
  return targets;
}

const getShare = (references: readonly string[], targets: ReadonlySet<string>): number =>
  references.length === 0
    ? 1
    : references.filter((it) => targets.has(it)).length / references.length;

const isFarBetter = (share: number, other: number): boolean => share > 2 * other;

const countRead = (layout: Layout) => layout.filter((it) => /^(Seq|Na?|Va?)$/.test(it)).length;

/**
 * Finds the layouts of a struct that fit the targets.
 * @param mustResolve whether a layout is ruled out if none of its references resolves
 */
function findFit(
  struct: UnnamedStruct,
  all: readonly References[],
  targets: ReadonlySet<string>,
  mustResolve: boolean,
): Fit {
  const rated = all
    .map(({ layout, keys, contents }) => ({
      layout,
      read: countRead(layout),
      keys: getShare(keys, targets),
      contents: getShare(contents, targets),
      hasContents: contents.length > 0,
    }))
    .filter(({ keys, contents }) => !mustResolve || keys * contents > 0);
  const bestKeys = max(rated, ({ keys }) => keys) ?? 0;
  const placed = rated.filter(({ keys }) => !isFarBetter(bestKeys, keys));
  // What a layout does not read cannot contradict anything. So only a layout that finds values or
  // votes can rule out another by them, and never one that reads more fields.
  const witnesses = placed.filter(({ hasContents }) => hasContents);
  const fitting = placed.filter(
    (it) =>
      !witnesses.some(({ read, keys, contents }) => {
        if (keys < it.keys || read < it.read) return false;
        return read > it.read ? contents === 1 : isFarBetter(contents, it.contents);
      }),
  );
  const getScore = ({ keys, contents }: (typeof rated)[number]) => keys * contents;
  return {
    struct,
    layouts: fitting.sort((a, b) => getScore(b) - getScore(a)).map(({ layout }) => layout),
    share: max(fitting, getScore) ?? 0,
  };
}

/** Returns the share of the calls of Start and Done whose instance has a request. */
function rateCalls(calls: readonly LoggedCall[], fits: readonly Candidates[]): number {
  if (calls.length === 0) return 1;
  const instances = new Set<string>();
  for (const { struct, layouts } of fits)
    for (const layout of struct.act === 'prepare' || struct.act === 'accept' ? layouts : [])
      for (const row of struct.rows) instances.add(toKey(row.test, readField(row, layout, 'Seq')));
  return getShare(
    [...new Set(calls.map(({ test, instance }) => toKey(test, instance)))],
    instances,
  );
}

/**
 * Rules out the layouts that the log contradicts. One struct, usually the accept request, serves as
 * the reference. The result has a list for each layout that this struct may have. Each list begins
 * with that struct, and continues with the layouts of the others that fit it.
 */
export function weighEvidence(
  all: readonly Candidates[],
  calls: readonly LoggedCall[],
): (readonly Candidates[])[] {
  const hasKey = (layout: Layout) => layout.includes('Seq') && layout.includes('N');
  const [reference] = REFERENCE_ACTS.flatMap((act) =>
    all.filter(({ struct, layouts }) => struct.act === act && layouts.some(hasKey)),
  );
  if (!reference) return [all];
  const others = all
    .filter((it) => it !== reference)
    .map(({ struct, layouts }) => ({
      struct,
      references: layouts.map((layout) => listReferences(struct, layout)),
    }));
  const rated = reference.layouts.map((layout) => {
    const targets = listTargets(reference.struct.rows, layout);
    const fits = others.map(({ struct, references }) => {
      // A vote that repeats no proposal at all has other fields than it seems to have.
      const mustResolve =
        struct.act === 'accepted' && layout.includes('V') && references.length > 1;
      return findFit(struct, references, targets, mustResolve);
    });
    const candidates = [{ struct: reference.struct, layouts: [layout] }, ...fits];
    return {
      candidates,
      shares: [...fits.map(({ share }) => share), rateCalls(calls, candidates)],
    };
  });
  const winsOnce = (a: readonly number[], b: readonly number[]) =>
    a.some((share, i) => isFarBetter(share, b[i] ?? 0));
  const fitting = rated.filter(
    (it) =>
      !rated.some(({ shares }) => winsOnce(shares, it.shares) && !winsOnce(it.shares, shares)),
  );
  // Contradictory evidence could rule out every layout in turn.
  return (fitting.length > 0 ? fitting : rated).map(({ candidates }) => candidates);
}
