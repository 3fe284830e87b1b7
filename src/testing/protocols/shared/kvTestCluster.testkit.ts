import type { ClusterMessage } from '#protocols/api/world';
import type { KvOperation, OperationKind } from '#protocols/shared/kv/operation';
import type { Address } from '#simulator/address';
import { type TestEnvelope, TestNetwork } from '../../simulator/testNetwork.testkit.ts';

/**
 * A test cluster of key/value servers. Their replies to clients are recorded in `answers` instead
 * of being sent.
 */
export class KvTestCluster<S, C> extends TestNetwork<S, ClusterMessage, C> {
  /** Every reply so far, such as "S1 to C1.1: x" for S1's result x for C1's first operation. */
  readonly answers: string[] = [];
  private readonly calls = new Map<number, number>();

  /**
   * Creates a client's next operation, with a new id.
   * @param clerk the client's number: 1 for C1, 2 for C2, and so on
   */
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
