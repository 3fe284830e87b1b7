import type { ClusterMessage } from '#protocols/api/world';
import type { KvOperation, OperationKind } from '#protocols/shared/kv/operation';
import type { Address } from '#simulator/address';
import { type TestEnvelope, TestNetwork } from '../../simulator/testNetwork.testkit.ts';

/** Key/value servers under test. Replies to clerks are recorded instead of being sent. */
export class KvTestCluster<S, C> extends TestNetwork<S, ClusterMessage, C> {
  /** "S1 to C1.1: x", every answer given so far. */
  readonly answers: string[] = [];
  private readonly calls = new Map<number, number>();

  /** The next operation of C1, C2, … */
  operation(clerk: number, op: OperationKind, key: string, value = ''): KvOperation {
    const id = (this.calls.get(clerk) ?? 0) + 1;
    this.calls.set(clerk, id);
    return { op, key, value, clerk: 100 + clerk, id };
  }

  ask(address: Address, operation: KvOperation, attempt = 0): this {
    const message = { kind: 'request', operation, attempt } as const;
    return this.deliver({ from: operation.clerk, to: address, message });
  }

  protected override post(posted: TestEnvelope<ClusterMessage>): void {
    const { from, to, message } = posted;
    if (message.kind === 'reply')
      this.answers.push(`S${from} to C${to - 100}.${message.id}: ${message.result}`);
    else super.post(posted);
  }
}
