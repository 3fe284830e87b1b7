/** Code needed only by clusters with clerks, loaded on first use. */
export { BASIC_KV_BUGS, createBasicKvServer } from '../../protocols/basic/kv/bugs';
export { createClerkActor } from './clerkActor';
export { getTargetServers } from './clerkRules';
export { describeKvRule } from './ruleDescriptions';
