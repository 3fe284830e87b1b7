import type { SystemEnvelope } from '../actorSystem.ts';
import type { Fingerprinter } from './fingerprinter.ts';
import { createInterner } from './interner.ts';

/** Interns messages together with their sender and receiver. */
export interface EnvelopeTable<M> {
  readonly size: number;
  readonly bytes: number;
  /**
   * Returns the id of a message with this sender and receiver, and assigns one if it is new.
   * @throws RangeError if `to` is not a node index
   */
  intern(from: number, to: number, message: M): number;
  find(envelope: SystemEnvelope<M>): number;
  value(id: number): SystemEnvelope<M>;
  /** Returns the node index of the receiver of the message with this id. */
  to(id: number): number;
  high(id: number): number;
  low(id: number): number;
}

export function createEnvelopeTable<M>(
  nodeCount: number,
  fingerprinter: Fingerprinter,
): EnvelopeTable<M> {
  const envelopes = createInterner<SystemEnvelope<M>>('wire', fingerprinter);
  const receivers: number[] = [];
  return {
    get size() {
      return envelopes.size;
    },
    get bytes() {
      return envelopes.bytes;
    },
    intern(from, to, message) {
      if (!Number.isInteger(to) || to < 0 || to >= nodeCount) {
        throw new RangeError(`a message to place ${to}, which has no node`);
      }
      const id = envelopes.intern({ from, to, message });
      receivers[id] = to;
      return id;
    },
    find: ({ from, to, message }) => envelopes.find({ from, to, message }),
    value: envelopes.value,
    to: (id) => receivers[id] as number,
    high: envelopes.high,
    low: envelopes.low,
  };
}
