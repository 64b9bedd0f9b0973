/** Validates acknowledgements and groups them into ranges of one type. */
import { KafkaError } from '../wire/kafka-error.ts'
import { MAX_ACKNOWLEDGEMENT_BATCHES } from './limits.ts'

/**
 * An offset range in a request. `acknowledgeTypes` has either a single type for the whole range, or one type per
 * offset.
 */
export interface AcknowledgementBatch {
  readonly firstOffset: number
  readonly lastOffset: number
  readonly acknowledgeTypes: readonly number[]
}

/** How a member acknowledges records. */
export type AcknowledgeType = 'gap' | 'accept' | 'release' | 'reject' | 'renew'

/** Acknowledge types, indexed by their protocol id. Source: KIP-932, KIP-1222. */
const TYPES: readonly AcknowledgeType[] = ['gap', 'accept', 'release', 'reject', 'renew']

const RENEW = 4

/** Offsets with the same type; both ends are inclusive. */
export interface Acknowledgement {
  readonly first: number
  readonly last: number
  readonly type: AcknowledgeType
}

/**
 * Validates the acknowledgements for one partition.
 * @throws KafkaError INVALID_REQUEST for unordered offsets, a wrong number of types, an unknown type, or a renewal in a
 * request that does not allow it.
 */
export function checkAcknowledgements(
  batches: readonly AcknowledgementBatch[],
  { mayRenew }: { readonly mayRenew: boolean },
): void {
  const invalidRequestError = () => new KafkaError('INVALID_REQUEST')
  if (batches.length > MAX_ACKNOWLEDGEMENT_BATCHES) throw invalidRequestError()
  let last = -1
  for (const { firstOffset, lastOffset, acknowledgeTypes } of batches) {
    if (firstOffset > lastOffset || firstOffset <= last) throw invalidRequestError()
    const { length } = acknowledgeTypes
    if (length !== 1 && length !== lastOffset - firstOffset + 1) throw invalidRequestError()
    const maxType = mayRenew ? RENEW : RENEW - 1
    if (acknowledgeTypes.some((type) => type < 0 || type > maxType)) throw invalidRequestError()
    last = lastOffset
  }
}

/** Converts validated batches to ranges of one type, in order. */
export function acknowledgementsOf(batches: readonly AcknowledgementBatch[]): Acknowledgement[] {
  const ranges: Acknowledgement[] = []
  for (const { firstOffset, lastOffset, acknowledgeTypes } of batches) {
    if (acknowledgeTypes.length === 1) {
      ranges.push({ first: firstOffset, last: lastOffset, type: typeOf(acknowledgeTypes[0]) })
      continue
    }
    acknowledgeTypes.forEach((id, index) => {
      const offset = firstOffset + index
      const type = typeOf(id)
      const previousRange = ranges.at(-1)
      if (index > 0 && previousRange !== undefined && previousRange.type === type) {
        ranges[ranges.length - 1] = { ...previousRange, last: offset }
      } else ranges.push({ first: offset, last: offset, type })
    })
  }
  return ranges
}

function typeOf(id: number | undefined): AcknowledgeType {
  const type = id === undefined ? undefined : TYPES[id]
  if (type === undefined) throw new KafkaError('INVALID_REQUEST')
  return type
}
