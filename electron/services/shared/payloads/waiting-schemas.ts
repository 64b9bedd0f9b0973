/** For reads that would miss records without their schemas: they wait while the registry is slow, busy or away. */
import { systemRuntime } from '#broker'
import { type OutageOptions, waitOutOutage } from '#broker/http/wait-out-outage'
import type { SchemaIdOrGuid } from '#broker/serde/schema-frame'
import type { SchemaDecoder, SchemaDecoders } from './schema-decoders.ts'

/** What a read needs of `SchemaDecoders`. */
export type SchemaLoader = Pick<
  SchemaDecoders,
  'find' | 'findSubjects' | 'findLatestId' | 'readVersions' | 'load'
> &
  Partial<Pick<SchemaDecoders, 'serves'>>

/** After the longest wait, the read continues and reports the records that it could not decode. */
export function waitForSchemas(
  decoders: SchemaDecoders,
  options: Pick<OutageOptions, 'signal' | 'onWait'>,
): SchemaLoader {
  let hasGivenUp = false
  const findOutage = (decoder: SchemaDecoder | undefined) =>
    !hasGivenUp && decoder !== undefined && 'reason' in decoder ? decoder.temporaryError : undefined
  const loadOrThrow = async (key: SchemaIdOrGuid) => {
    const decoder = await decoders.load(key)
    const error = findOutage(decoder)
    if (error !== undefined) throw error
    return decoder
  }
  return {
    serves: (key) => decoders.serves(key),
    findSubjects: (key) => decoders.findSubjects(key),
    findLatestId: (subject) => decoders.findLatestId(subject),
    readVersions: (subject, maxAgeMs) => decoders.readVersions(subject, maxAgeMs),
    find(key) {
      const decoder = decoders.find(key)
      return findOutage(decoder) === undefined ? decoder : undefined
    },
    load: (key) =>
      waitOutOutage(() => loadOrThrow(key), { ...systemRuntime, ...options }).catch(() => {
        hasGivenUp = true
        return decoders.load(key) // has the reason
      }),
  }
}
