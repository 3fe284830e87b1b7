import type { ProtocolInternals } from '../../cluster/internals';
import type { ProtocolName } from '../../cluster/settings';
import { basicInternals } from '../../protocols/basic/adapter/internals';
import { getProtocol } from '../../protocols/registry';

/** A protocol's state machines and pseudocode. */
export const getProtocolInternals = (protocol: ProtocolName): ProtocolInternals =>
  getProtocol(protocol).internals ?? basicInternals;
