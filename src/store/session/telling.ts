import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Wanted } from './beats';
import type { Cursor } from './cursor';
import { createDetour, type Detour } from './detour';
import { type Answer, type Answers, askedOf, between, type Question } from './questions';
import type { Story } from './story';

/** Tells a story so that it is seen how one beat comes from the other, stops for its questions, and leaves it for a detour. */
export interface Telling extends Pick<Detour, 'act' | 'whatIfs'> {
  /** How much of the event under the cursor has been drawn: from 0, when it begins to happen, to 1. */
  readonly drawn: StoreApi<number>;
  /**
   * Lets happen what leads to the next beat or question, within a few seconds; asked again meanwhile, it is there at once. On
   * a detour: the next thing that happens by itself.
   */
  next(): void;
  /** To the beat or question before, at once; on a detour to what was seen before, and from its beginning to the story. */
  back(): void;
  /** From a detour to where the story was left. */
  toStory(): void;
  /** To the beginning of a beat, from a detour too. */
  goToBeat(beat: number): void;
  /**
   * Tells beat after beat by itself, and stays at each as long as its words need; asked again, it stops.
   * @param teller who knows what comes next, if it is not the story
   */
  play(teller?: Pick<Telling, 'next' | 'isOver'>): void;
  /** The last beat is told, and what is asked after it. */
  isOver(): boolean;
  /** Whether it tells by itself. */
  readonly playing: StoreApi<boolean>;
  /** Chooses an option of the question that is asked; it can be changed until the story goes on. */
  choose(option: number): void;
  /** What was said to the questions that were asked. */
  readonly answers: StoreApi<Answers>;
}

/** What happens between two beats takes so long, however much it is; and a single event no longer than that. */
const WAY_MS = 3600;
const EVENT_MS = 1100;

/** Reading takes so long for each character, and a look at the picture comes to it; a question is thought about. */
const CHARACTER_MS = 55;
const LOOK_MS = 1800;
const THINK_MS = 7000;

/** @param isCalm nothing may move: every beat is there at once */
export function createTelling(cursor: Cursor, story: Story, isCalm: () => boolean): Telling {
  const { store, branch, frames } = cursor;
  const drawn = createStore(() => 1);
  const playing = createStore(() => false);
  const answers = createStore<Answers>(() => new Map());
  const detour = createDetour(cursor);
  let way: { readonly arrive: () => void } | null = null;

  const place = () => store.getState().story;
  const stepOf = (beat: number, none: number) => branch().beats[beat]?.step ?? none;

  /** What is asked between one beat and the one after it. */
  function askedAfter(beat: number): readonly Question[] {
    const { scenario, preferences } = store.getState();
    const asked = askedOf(scenario, preferences.quizMe);
    return between(asked, stepOf(beat, -1), stepOf(beat + 1, Number.POSITIVE_INFINITY));
  }

  /** The next one that is asked from here; what lies behind the cursor is not, nor twice what stands after the last beat. */
  function questionAhead(): Question | undefined {
    const { beat, beats, question } = place();
    const { questions, questionDepths, depth } = branch();
    return askedAfter(beat).find(
      (one) =>
        one.step > (question?.step ?? -1) &&
        (questionDepths[questions.indexOf(one)] ?? depth) >= depth &&
        !(beat === beats - 1 && answers.getState().get(one)?.isGiven),
    );
  }

  function note(question: Question, change: Partial<Answer>): void {
    const answer = answers.getState().get(question) ?? { option: null, isGiven: false };
    answers.setState(new Map(answers.getState()).set(question, { ...answer, ...change }), true);
  }

  function next(): void {
    if (way) {
      way.arrive();
      return;
    }
    const { depth } = branch();
    const { leftAt, beat, question } = place();
    if (leftAt !== null) {
      if (detour.goOn()) walk(branch().depth - 1);
      else playing.setState(false, true);
      return;
    }
    const ahead = questionAhead();
    if (question) note(question, { isGiven: true });
    if (ahead) story.goToQuestion(ahead);
    else story.nextBeat();
    walk(depth, { beat, question, isOnTheWay: true });
  }

  /** Draws each event from that depth to the cursor; what was told there is told until then. */
  function walk(from: number, here: Wanted = {}): void {
    const shown = branch();
    const { beat, question } = place();
    const to = shown.depth;
    if (isCalm() || to <= from) return;
    const whole = Math.min(WAY_MS, (to - from) * EVENT_MS);
    let begun: number | null = null;
    /** Where the cursor was last led to; none yet. */
    let seen = -1;
    const mine = { arrive };
    way = mine;
    step(0);

    function arrive(): void {
      end();
      cursor.travel(() => shown.seek(to), { beat, question });
    }

    function step(share: number): void {
      const at = from + share * (to - from);
      const depth = Math.min(to, Math.floor(at) + 1);
      if (depth !== seen) {
        seen = depth;
        shown.seek(depth);
        cursor.arrive(here);
      }
      drawn.setState(Math.min(1, at - depth + 1), true);
    }

    function frame(now: number): void {
      if (way !== mine) return;
      begun ??= now;
      const share = (now - begun) / whole;
      // Somebody did something else meanwhile.
      if (branch() !== shown || shown.depth !== seen) end();
      else if (share >= 1) arrive();
      else {
        frames.request(frame);
        step(share);
      }
    }
    frames.request(frame);
  }

  function end(): void {
    way = null;
    drawn.setState(1, true);
  }

  function back(): void {
    end();
    const { leftAt, beat, question, begins } = place();
    if (leftAt !== null) {
      if (!detour.stepBack()) detour.goBack();
      return;
    }
    const isAtBeat = begins && !question;
    const passed = askedAfter(isAtBeat ? beat - 1 : beat);
    const before = question ? passed[passed.indexOf(question) - 1] : passed.at(-1);
    if (before && (question || isAtBeat)) story.goToQuestion(before);
    else if (question) story.goToBeat(beat);
    else story.previousBeat();
  }

  function toStory(): void {
    if (place().leftAt === null) return;
    end();
    detour.goBack();
  }

  function goToBeat(beat: number): void {
    end();
    detour.goBack();
    story.goToBeat(beat);
  }

  function isOver(): boolean {
    const { beat, beats, question, leftAt } = place();
    return leftAt === null && beat + 1 >= beats && !question && !questionAhead();
  }

  function stay(teller: Pick<Telling, 'next' | 'isOver'>): void {
    let since: number | null = null;
    function frame(now: number): void {
      if (!playing.getState()) return;
      frames.request(frame);
      if (way) {
        since = null;
        return;
      }
      since ??= now;
      const { text, question } = place();
      if (now - since < timeFor(question, text)) return;
      if (teller.isOver()) playing.setState(false, true);
      else teller.next();
      since = null;
    }
    frames.request(frame);
  }

  return {
    drawn,
    playing,
    answers,
    isOver,
    next,
    back,
    toStory,
    goToBeat,
    play(teller = { next, isOver }) {
      const isPlaying = !playing.getState();
      playing.setState(isPlaying, true);
      if (isPlaying) stay(teller);
    },
    choose(option) {
      const { question } = place();
      if (question?.options[option] !== undefined && !way) note(question, { option });
    },
    act(happening, said) {
      end();
      playing.setState(false, true);
      return detour.act(happening, said);
    },
    whatIfs: detour.whatIfs,
  };
}

function timeFor(question: Question | null, text: string | null): number {
  if (!question) return LOOK_MS + CHARACTER_MS * (text?.length ?? 0);
  const words = [question.question, ...question.options].join('');
  return THINK_MS + CHARACTER_MS * words.length;
}
