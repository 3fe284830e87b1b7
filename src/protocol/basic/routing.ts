import { type Actor, type Effect, explain, type Self, type Step } from '../../base/actor';
import type { Address } from '../../base/address';
import { emptyIntMap, getAt } from '../../base/intMap';
import type { Json } from '../../base/json';
import type { RoleState, RoleStep } from '../../base/stepper';
import { type Delivery, handOver, type MailRoom, post } from '../mailRoom';
import type { Value } from '../value';
import { type AcceptorRole, makeAcceptor } from './acceptor';
import { hearDones } from './forgetting';
import { learnerRole } from './learner';
import type { LibraryRules } from './libraryRules';
import type { Letter, Message, MessageOf } from './messages';
import {
  type DurablePeer,
  hearOf,
  type Instance,
  instanceOf,
  keepDurable,
  ownDone,
  type Peer,
  revive,
  withInstance,
} from './peer';
import { makeProposer, type ProposerEvent, type ProposerRole } from './proposer';
import { RETRY, timerName } from './proposerActions';
import { BASIC_RULES, type BasicRules } from './rules';

/** What the application above the library may ask: Start(seq, value) and Done(seq). */
export type Call =
  | { readonly type: 'start'; readonly seq: number; readonly value: Value }
  | { readonly type: 'done'; readonly seq: number };

/** How long a proposer waits, unless it is told otherwise. */
export const DEFAULT_RETRY_MS = 40;

type Effects = Effect<Message>[];

interface Roles {
  readonly acceptor: AcceptorRole;
  readonly proposer: ProposerRole;
  readonly library: LibraryRules;
}

/** An event concerns one instance, which joins the server's others when all letters are handed over. */
interface Desk extends MailRoom<Peer, Letter, Message> {
  readonly roles: Roles;
  readonly seq: number;
  instance: Instance;
}

/**
 * The MIT lab's Paxos peer as an actor, which decides by these rules. It routes each message to its role, seals what leaves
 * the server with the instance and this server's Done, and forgets.
 */
export function makePaxosPeer(rules: BasicRules): Actor<Peer, Message, Call> {
  const { library } = rules;
  const roles: Roles = {
    acceptor: makeAcceptor(rules.acceptor),
    proposer: makeProposer(rules.proposer),
    library,
  };
  return {
    start(self, durable) {
      const peer = makePeer(library, self);
      return {
        state: durable ? revive(peer, durable as unknown as DurablePeer) : peer,
        effects: [],
      };
    },

    receive(state, from, message) {
      const effects: Effects = [];
      const heard = hearDones(
        library,
        hearing(library, state, message.seq),
        from,
        message,
        effects,
      );
      if (library.refuses(heard, message.seq)) {
        const refusal = refuseForgotten(library, heard, from, message);
        return { state: heard, effects: [...effects, ...refusal] };
      }
      const { seq } = message;
      const letters = [{ from, letter: message }];
      return finish({
        roles,
        server: heard,
        seq,
        instance: instanceOf(heard, seq),
        effects,
        letters,
      });
    },

    timeout(state, name) {
      const seq = Number(name.slice(RETRY.length + 1));
      const instance = getAt(state.instances, seq);
      if (!instance) return { state, effects: [] };
      return runProposer(roles, state, seq, instance, {
        type: 'RETRY',
        seen: instance.acceptor.context.promised,
      });
    },

    call(state, request) {
      return request.type === 'start'
        ? start(roles, state, request.seq, request.value)
        : done(library, state, request.seq);
    },

    durable: (state) => keepDurable(state, library.keptOnDisk) as unknown as Json,
  };
}

/** The peer of correct Paxos. */
export const paxosPeer = makePaxosPeer(BASIC_RULES);

function makePeer(rules: LibraryRules, { address, servers, timers }: Self): Peer {
  const done = servers.map(() => rules.doneAtFirst());
  return {
    self: address,
    servers,
    retryMs: timers[RETRY] ?? DEFAULT_RETRY_MS,
    instances: emptyIntMap(),
    done,
    min: rules.minOf(done),
    max: -1,
  };
}

// ---- the library's calls ------------------------------------------------------------------------------------------

/** Start(seq, v): ignored below Min; otherwise the proposer drives until the instance is decided. */
function start(roles: Roles, peer: Peer, seq: number, value: Value): Step<Peer, Message> {
  if (seq < peer.min) {
    return {
      state: peer,
      effects: [explain('library.startForgotten', { seq, value, min: peer.min })],
    };
  }
  const heard = hearOf(peer, seq);
  const instance = instanceOf(heard, seq);
  if (!roles.library.maySetOut(instance)) {
    const known = instance.learner.context.value;
    return { state: heard, effects: [explain('library.startDecided', { seq, value, known })] };
  }
  return runProposer(roles, heard, seq, instance, {
    type: 'PROPOSE',
    value,
    seen: instance.acceptor.context.promised,
  });
}

/** The peer, having been told of this instance by a message. */
function hearing(rules: LibraryRules, peer: Peer, seq: number): Peer {
  const max = rules.maxAfterHearing(peer, seq);
  return max === peer.max ? peer : { ...peer, max };
}

/** Done(seq): a promise about this application only; nothing may go before every peer has said as much. */
function done(rules: LibraryRules, peer: Peer, seq: number): Step<Peer, Message> {
  const effects: Effects = [explain('library.done', { seq, before: ownDone(peer) })];
  return { state: hearDones(rules, peer, peer.self, { done: seq }, effects), effects };
}

/**
 * A message about a forgotten instance makes no record. A proposer that asks is refused, as the lab's RPC would still be
 * answered: the refusal carries this server's Done, from which the asker learns that it may forget, and stop, too.
 */
function refuseForgotten(
  rules: LibraryRules,
  peer: Peer,
  from: Address,
  message: Message,
): Effects {
  const { kind, seq } = message;
  const letter = answerOnceForgotten(message);
  const answer = letter && { answer: letter.kind };
  const told = explain('library.ignoreForgotten', { from, seq, min: peer.min, kind, ...answer });
  if (!letter) return [told];
  return [told, { type: 'send', to: from, message: seal(rules, peer, seq, letter) }];
}

/** Whoever has forgotten an instance knew its decision. */
function answerOnceForgotten(message: Message): Letter | null {
  const { kind, ballot } = message;
  if (kind === 'prepare' || kind === 'accept')
    return { kind: 'reject', ballot, phase: kind, promised: ballot };
  return kind === 'decided' ? answerToDecided(message) : null;
}

function answerToDecided({ ballot, attempt }: MessageOf<'decided'>): Letter | null {
  return attempt === undefined ? null : { kind: 'ack', ballot, attempt };
}

// ---- routing ------------------------------------------------------------------------------------------------------

function runProposer(
  roles: Roles,
  peer: Peer,
  seq: number,
  instance: Instance,
  event: ProposerEvent,
): Step<Peer, Message> {
  const desk: Desk = { roles, server: peer, seq, instance, effects: [], letters: [] };
  const step = heardOut(roles, peer, seq, roles.proposer.step(instance.proposer, event));
  desk.instance = { ...instance, proposer: dispatch(desk, step) };
  desk.server = withInstance(peer, seq, desk.instance);
  return finish(desk);
}

/**
 * The step of a proposer, without its letters to others when it may not speak now: its timer lets it try again. The
 * acceptor beside it hears of its ballot all the same, so that a restart finds it on the disk.
 */
function heardOut<S>(
  { library }: Roles,
  peer: Peer,
  seq: number,
  step: RoleStep<S, Letter>,
): RoleStep<S, Letter> {
  if (library.maySpeak(peer, seq)) return step;
  const own = (effect: Effect<Letter>) => effect.type !== 'send' || effect.to === peer.self;
  return { ...step, effects: step.effects.filter(own) };
}

function finish(desk: Desk): Step<Peer, Message> {
  handOver(desk, deliver);
  const { roles, server, seq, instance, effects } = desk;
  return { state: roles.library.elsewhere(withInstance(server, seq, instance), seq), effects };
}

function deliver(desk: Desk, { from, letter }: Delivery<Letter>): void {
  const { roles, server, seq, instance } = desk;
  const { library } = roles;
  const { ballot } = letter;
  switch (letter.kind) {
    case 'prepare': {
      const step = roles.acceptor.step(instance.acceptor, { type: 'PREPARE', from, ballot });
      const learner = library.knownWhenAsked(instance.learner);
      desk.instance = { ...instance, acceptor: dispatch(desk, step), learner };
      break;
    }
    case 'accept': {
      const { value } = letter;
      const step = roles.acceptor.step(instance.acceptor, { type: 'ACCEPT', from, ballot, value });
      desk.instance = { ...instance, acceptor: dispatch(desk, step) };
      break;
    }
    case 'decided': {
      const { value } = letter;
      const step = learnerRole.step(instance.learner, { type: 'DECIDED', from, ballot, value });
      desk.instance = { ...instance, learner: dispatch(desk, step) };
      tellProposer(desk, { type: 'LEARNED' });
      const answer = from === server.self ? null : answerToDecided(letter);
      if (answer)
        desk.effects.push({ type: 'send', to: from, message: seal(library, server, seq, answer) });
      break;
    }
    case 'ack':
      tellProposer(desk, { type: 'ANSWERED', from });
      break;
    default:
      tellProposer(desk, library.readReply(from, letter));
  }
}

function tellProposer(desk: Desk, event: ProposerEvent): void {
  const step = desk.roles.proposer.step(desk.instance.proposer, event);
  desk.instance = { ...desk.instance, proposer: dispatch(desk, step) };
}

/**
 * Writes on a letter what every message carries. What is added stands before what is spread: behind it, V8 gives every
 * object a shape of its own, and all that follows runs ten times slower.
 */
function seal(rules: LibraryRules, peer: Peer, seq: number, letter: Letter): Message {
  const done = rules.doneToTell(peer, letter);
  const allDone = rules.doneOfAll(peer);
  return allDone === null ? { seq, done, ...letter } : { seq, done, allDone, ...letter };
}

/** Posts a role's effects, and gives its next state. */
function dispatch<S>(desk: Desk, { state, effects }: RoleStep<S, Letter>): RoleState<S> {
  const { server, seq } = desk;
  const { library } = desk.roles;
  for (const effect of effects)
    post(desk, ofInstance(seq, effect), (to, letter) =>
      library.isCall(server, to, letter) ? null : seal(library, server, seq, letter),
    );
  return state;
}

/** A role does not know which instance it serves. */
function ofInstance(seq: number, effect: Effect<Letter>): Effect<Letter> {
  if (effect.type === 'send') return effect;
  if (effect.type === 'explain') return explain(effect.rule, { seq, ...effect.because });
  return { ...effect, name: timerName(seq) };
}
