import type { InspectorSubject } from '../../session/views/inspector';
import { EventInspector } from './EventInspector';
import { MessageInspector } from './MessageInspector';
import { SlotInspector } from './SlotInspector';

export type NonServerSubject = Exclude<InspectorSubject, { kind: 'server' }>;

export function SelectionInspector({ subject }: { subject: NonServerSubject }) {
  switch (subject.kind) {
    case 'message':
      return <MessageInspector key={subject.message.id} message={subject.message} />;
    case 'event':
      return <EventInspector eventIndex={subject.eventIndex} />;
    case 'instance':
      return <SlotInspector seq={subject.seq} />;
  }
}
