/** The schemas as a read uses them. A read that would miss records without them waits while the registry is slow, busy or away. */

import { BoundedCache } from '#broker/base'
import type { SchemaIdOrGuid } from '#broker/protocol'
import { type OutageOptions, systemRuntime, waitOutOutage } from '#broker/system'
import { MAX_DECODERS, type SchemaDecoder, type SchemaDecoders } from './schema-decoders.ts'

/** What a read needs of `SchemaDecoders`. */
export type SchemaLoader = Pick<
  SchemaDecoders,
  'find' | 'findSubjects' | 'findLatestId' | 'readVersions' | 'load'
> &
  Partial<Pick<SchemaDecoders, 'serves'>>

/** Returns the schemas for one read. Subjects that the read has requested itself stay fresh, however long its other loads take. */
export function forOneRead(schemas: SchemaLoader): SchemaLoader {
  const loadedKeys = new BoundedCache<SchemaIdOrGuid, true>(MAX_DECODERS)
  return {
    ...bindLoader(schemas),
    findSubjects(key) {
      const subjects = schemas.findSubjects(key)
      return subjects?.isStale && loadedKeys.has(key) ? { ...subjects, isStale: false } : subjects
    },
    async load(key) {
      const decoder = await schemas.load(key)
      if ('codec' in decoder) loadedKeys.set(key, true)
      return decoder
    },
  }
}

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
    ...bindLoader(decoders),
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

function bindLoader(schemas: SchemaLoader): Omit<SchemaLoader, 'load'> {
  return {
    serves: (key) => schemas.serves?.(key) !== false,
    find: (key) => schemas.find(key),
    findSubjects: (key) => schemas.findSubjects(key),
    findLatestId: (subject) => schemas.findLatestId(subject),
    readVersions: (subject, maxAgeMs) => schemas.readVersions(subject, maxAgeMs),
  }
}
