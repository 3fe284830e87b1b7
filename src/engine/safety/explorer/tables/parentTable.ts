import { createIntList } from './intList.ts';

/**
 * Records how each state was first reached, in eight bytes per state, so that paths can be
 * reconstructed.
 */
export interface ParentTable {
  readonly bytes: number;
  /** Bytes that must be allocated to fit this many more states; usually 0. */
  growthFor(more: number): number;
  /** Adds an initial state and returns its id, starting at 0. */
  addRoot(root: number): number;
  /** Adds a successor state and returns its id. */
  add(parent: number, code: number): number;
  pathTo(state: number): EncodedPath;
}

/** The index of an initial state and a sequence of step codes. */
export interface EncodedPath {
  readonly root: number;
  readonly codes: readonly number[];
}

export function createParentTable(): ParentTable {
  const parents = createIntList();
  const codes = createIntList();

  /**
   * Records a state and returns its id. For an initial state, `parent` is negative and encodes
   * which initial state it is.
   */
  function add(parent: number, code: number): number {
    parents.push(parent);
    codes.push(code);
    return parents.length - 1;
  }

  return {
    get bytes() {
      return parents.bytes + codes.bytes;
    },
    growthFor: (more) => parents.growthFor(more) + codes.growthFor(more),
    addRoot: (root) => add(-1 - root, 0),
    add,
    pathTo(state) {
      const steps: number[] = [];
      let at = state;
      while (parents.at(at) >= 0) {
        steps.push(codes.at(at));
        at = parents.at(at);
      }
      return { root: -1 - parents.at(at), codes: steps.reverse() };
    },
  };
}
