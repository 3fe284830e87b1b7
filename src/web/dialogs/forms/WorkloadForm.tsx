import { describeAmbiguity, parseDecimalNumber, parseWholeNumber } from '#lib/typedNumber';
import { formatAddress } from '#simulator/address';
import { usePageSession, useSession } from '../../hooks/useSession.ts';
import {
  type ClerkWorkload,
  findWorkloadError,
  startWorkload,
} from '../../panels/key-value/workload.ts';
import { ActionFormDialog } from './ActionFormDialog.tsx';
import { NumberField } from './NumberField.tsx';

const ALL_CLERKS = 0;

/**
 * The *Send many requests* form. It starts a mix of Gets, Puts and Appends from one client or all,
 * at a given rate and over a given number of keys.
 */
export function WorkloadForm() {
  const session = usePageSession();
  const clerks = useSession((state) => state.snapshot.world.clerks);
  function read(data: FormData): ClerkWorkload {
    const chosen = Number(data.get('clerk'));
    return {
      clerks: clerks
        .map(({ address }) => address)
        .filter((address) => chosen === ALL_CLERKS || address === chosen),
      calls: parseWholeNumber(String(data.get('calls'))),
      perSecond: parseDecimalNumber(String(data.get('rate'))),
      keys: parseWholeNumber(String(data.get('keys'))),
    };
  }
  function send(workload: ClerkWorkload): string | null {
    const error = startWorkload(session, workload);
    // The requests of several clients overlap, which arrows cannot show clearly.
    if (error === null && workload.clerks.length > 1) session.suggestPicture('instances');
    return error;
  }
  return (
    <ActionFormDialog
      title="Send many requests"
      submitLabel="Send"
      findError={(data) =>
        describeAmbiguity(String(data.get('rate'))) ?? findWorkloadError(read(data))
      }
      submit={(data) => send(read(data))}
    >
      <p>Gets, puts and appends in mixed order. Each request waits for the previous reply.</p>
      <label>
        Client
        <select name="clerk" defaultValue={ALL_CLERKS}>
          <option value={ALL_CLERKS}>every client</option>
          {clerks.map(({ address }) => (
            <option key={address} value={address}>
              {formatAddress(address)}
            </option>
          ))}
        </select>
      </label>
      <NumberField name="calls" label="Requests per client" value={10} />
      <NumberField name="rate" label="Requests per second (virtual time)" value={2} />
      <NumberField name="keys" label="Keys" value={3} />
    </ActionFormDialog>
  );
}
