export { checkWriteRules } from './check-write-rules.ts'
export { chooseType } from './choose-type.ts'
export { describeHabit, listGuesses } from './describe-plan.ts'
export { type EncodingProblem, type TextEncoding, tryEncodeText } from './encode-text.ts'
export {
  KeyFollower,
  type PlacedRecord,
  SINGLE_KEY_NOTES,
  withFurtherTombstones,
} from './keys/key-follower.ts'
export { KeyIdentities } from './keys/key-identity.ts'
export type { StoredKey, StoredRecord } from './keys/key-index.ts'
export {
  digestValue,
  type KeyHistory,
  SEARCH_LIMITS,
  type SearchLimits,
  StoredKeys,
} from './keys/stored-keys.ts'
export { openEncoding } from './open-encoding.ts'
export { createPayloadEncoder, encodeText, openTypes, type PayloadEncoder } from './payload-encoder.ts'
export { hasSchemaId, planWrite, readWritePlan } from './plan-write.ts'
export {
  describeLostEncoding,
  findProduceTarget,
  type ProduceTarget,
  withoutHabits,
} from './produce-target.ts'
export { readSampledPayloads } from './read-sampled-payloads.ts'
export { mayBeEnvelope, type RecordParts, TopicFitter } from './topic-fitter.ts'
export { CURRENT_TIME, TopicRules } from './topic-rules.ts'
export {
  PRODUCE_TIMEOUT_MS,
  readConfigs,
  readNewest,
  readTopicMetadata,
  readTopicSample,
} from './topic-sample.ts'
