import type { ReactElement, ReactNode } from 'react';
import './labLayers.css';

const SERVERS = ['S1', 'S2', 'S3'];

const DESCRIPTION = [
  'A client sends Put, Append and Get by RPC to any of three servers.',
  'Each has a key/value server, with a map and a duplicate table, above its own Paxos peer.',
  'The key/value server calls Start, Status, Done, Min and Max on that peer.',
  'Only the peers talk to each other, with the RPCs prepare, accept and decided.',
].join(' ');

/**
 * A figure of the layers of the MIT lab (client, key/value server and Paxos peer) and the calls
 * between them. The servers are alike, so only the first has labels on its calls.
 */
export function LabLayers(): ReactElement {
  return (
    <div className="lab-layers" role="img" aria-label={DESCRIPTION}>
      <div className="lab-client">
        <b>Client</b> <span className="lab-remark">asks any one server at a time</span>
      </div>
      {SERVERS.map((name, i) => (
        <div key={name} className="lab-column">
          <Call kind="RPC">{i === 0 && 'Put, Append, Get'}</Call>
          <div className="lab-server">
            <div className="lab-layer">
              <LayerName server={name}>Key/value server</LayerName>
              <State name="map" holds="key → value" />
              <State name="duplicate table" holds="client → last request" />
            </div>
            <Call kind="local calls">{i === 0 && 'Start, Status, Done, Min, Max'}</Call>
            <div className="lab-layer">
              <LayerName server={name}>Paxos peer</LayerName>
              <State name="log" holds="instance → operation" />
            </div>
          </div>
          <div className="lab-peer-link">
            <Arrow points="up" />
          </div>
        </div>
      ))}
      <div className="lab-peer-calls">
        <b translate="no">prepare, accept, decided</b>{' '}
        <span className="lab-remark">RPC between peers</span>
      </div>
    </div>
  );
}

function LayerName({ server, children }: { server: string; children: ReactNode }): ReactElement {
  return (
    <b className="lab-layer-name">
      <span className="lab-disc" translate="no">
        {server}
      </span>
      {children}
    </b>
  );
}

function State({ name, holds }: { name: string; holds: string }): ReactElement {
  return (
    <span className="lab-state">
      {name} <span className="lab-remark">{holds}</span>
    </span>
  );
}

/** An arrow to the layer below, labelled with the names of its calls if there are any. */
function Call({ kind, children }: { kind: string; children: string | false }): ReactElement {
  return (
    <div className="lab-call">
      {children && <span className="lab-remark">{kind}</span>}
      <Arrow points="down" />
      {children && <b translate="no">{children}</b>}
    </div>
  );
}

function Arrow({ points }: { points: 'up' | 'down' }): ReactElement {
  return (
    <span className="lab-arrow" data-points={points}>
      <span className="lab-arrow-line" />
      <svg viewBox="0 0 10 10" aria-hidden="true">
        <path d={points === 'up' ? 'M0 10h10L5 0z' : 'M0 0h10L5 10z'} />
      </svg>
    </span>
  );
}
