/** A built-in set of patterns for parsing the lines of a common log format. */
export interface LineRulePreset {
  readonly name: string;
  readonly rules: string;
  /**
   * An assumption that the patterns make about the log, and that cannot be verified from the log.
   */
  readonly assumes?: string;
  /**
   * Whether the preset is a template for the user to edit. A template is never applied
   * automatically.
   */
  readonly isTemplate?: true;
}

export const CUSTOM_STRUCTS_PRESET: LineRulePreset = {
  name: 'Go, %v of structs whose fields you name',
  isTemplate: true,
  rules: String.raw`PrepareArgs {Seq N}
PrepareReply {Seq N OK Na Va}
AcceptArgs {Seq N V}
AcceptReply {Seq N OK}
DecidedArgs {Seq V}
* \b(?<sender>\w+) -> (?<to>\w+):? (?<message>[*&\w.]+ ?&?\{.*\})
* \b(?<receiver>\w+) <- (?<from>\w+):? (?<message>[*&\w.]+ ?&?\{.*\})`,
};

export const LINE_RULE_PRESETS: readonly LineRulePreset[] = [
  {
    name: 'DSLabs, --log-level FINEST',
    rules: String.raw`* MessageSend\((?<sender>[^\s,]+) -> (?<to>\[[^\]]*\]|[^\s,]+), (?<message>.*)\)$
* Message(?:Receive)?\((?<from>[^\s,]+) -> (?<receiver>[^\s,]+), (?<message>.*)\)$`,
  },
  {
    name: 'Go, "%d -> %d %T %+v"',
    rules: String.raw`* \b(?<sender>\w+) -> (?:(?:(?<to>\w+)|\?|-1):? )??(?<message>[*&\w.]+ ?&?\{\w+:.*\})
* \b(?<receiver>\w+) <- (?:(?:(?<from>\w+)|\?|-1):? )??(?<message>[*&\w.]+ ?&?\{\w+:.*\})`,
  },
  {
    name: 'Go, "%d -> %d %T %v" of {Seq, N, V}',
    assumes: 'Each struct begins with the instance and the ballot, since %v prints no field names.',
    rules: String.raw`* \b(?<sender>\w+) -> (?<to>\w+):? (?<kind>[*&\w.]+) ?&?\{(?<seq>\d+) (?<ballot>\d+)(?: (?<value>.*))?\}
* \b(?<receiver>\w+) <- (?<from>\w+):? (?<kind>[*&\w.]+) ?&?\{(?<seq>\d+) (?<ballot>\d+)(?: (?<value>.*))?\}`,
  },
  CUSTOM_STRUCTS_PRESET,
  {
    name: 'ShiViz',
    rules: String.raw`* \b(?<kind>\w+) (?<ballot>\d[\w.]*)(?:, (?:instance|slot) (?<seq>\d+))?(?:: (?<value>.*))?\n(?<peer>\S+) \{"`,
  },
];

const listPatterns = ({ rules }: LineRulePreset): string[] =>
  rules.split('\n').filter((row) => row.startsWith('* '));

/**
 * The built-in patterns for DSLabs and Go messages that are added after the user's own rules. The
 * two DSLabs patterns come first.
 */
export const MESSAGE_PATTERNS: readonly string[] = LINE_RULE_PRESETS.slice(0, 2).flatMap(
  listPatterns,
);
/**
 * The patterns for structs that are printed without field names. They are added to the user's rules
 * if one of those rules supplies the field names of a struct.
 */
export const STRUCT_PATTERNS: readonly string[] = listPatterns(CUSTOM_STRUCTS_PRESET);
