/**
 * Turns text into records that fit their topic (ADR 42).
 *
 * - Every record for a user's topic passes `TopicFitter.fit`, which carries out the topic's `WritePlan`. Do the right
 *   thing if the plan shows it, and otherwise throw a refusal. Do not add a warning.
 * - Text becomes bytes only in `encode-text.ts`. A changed record passes its original bytes, which preserves what the
 *   text does not show.
 * - The same key can be stored in several encodings. `keys/stored-keys.ts` finds the newest record of a key in every
 *   encoding and partition.
 */

export { checkWriteRules } from './check-write-rules.ts'
export { chooseType } from './choose-type.ts'
export { describeHabit, listGuesses } from './describe-plan.ts'
export { type EncodingProblem, type TextEncoding, tryEncodeText } from './encode-text.ts'
export type { Fitted } from './fitted.ts'
export {
  KeyFollower,
  type PlacedRecord,
  SINGLE_KEY_NOTES,
  withFurtherTombstones,
} from './keys/key-follower.ts'
export { KeyIdentities } from './keys/key-identity.ts'
export type { StoredKey, StoredRecord } from './keys/key-index.ts'
export { placeRecord } from './keys/place-record.ts'
export {
  digestValue,
  type KeyHistory,
  SEARCH_LIMITS,
  type SearchLimits,
  StoredKeys,
} from './keys/stored-keys.ts'
export { openEncoding } from './open-encoding.ts'
export { createPayloadEncoder, encodeText, openTypes, type PayloadEncoder } from './payload-encoder.ts'
export { mayBeEnvelope, type RecordParts } from './payload-fitter.ts'
export { hasSchemaId, planWrite, readWritePlan } from './plan-write.ts'
export {
  describeLostEncoding,
  findProduceTarget,
  type ProduceTarget,
  withoutHabits,
} from './produce-target.ts'
export { readSampledPayloads } from './read-sampled-payloads.ts'
export { TopicFitter } from './topic-fitter.ts'
export { CURRENT_TIME, TopicRules } from './topic-rules.ts'
export {
  PRODUCE_TIMEOUT_MS,
  readConfigs,
  readNewest,
  readTopicMetadata,
  readTopicSample,
} from './topic-sample.ts'
