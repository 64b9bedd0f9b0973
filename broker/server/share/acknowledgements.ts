/** Validates acknowledgements and groups consecutive offsets with the same acknowledge type into ranges. */
import { KafkaError } from '../../protocol/index.ts'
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
const ACKNOWLEDGE_TYPES: readonly AcknowledgeType[] = ['gap', 'accept', 'release', 'reject', 'renew']

const RENEW_TYPE_ID = 4

/** A range of offsets with the same acknowledge type. Both ends are inclusive. */
export interface AcknowledgementRange {
  readonly first: number
  readonly last: number
  readonly type: AcknowledgeType
}

/**
 * Validates the acknowledgements for one partition.
 * @throws KafkaError INVALID_REQUEST for unordered offsets, a wrong number of types, an unknown type, or the `renew`
 * type if `allowsRenew` is false.
 */
export function checkAcknowledgements(
  batches: readonly AcknowledgementBatch[],
  { allowsRenew }: { readonly allowsRenew: boolean },
): void {
  const invalidRequestError = () => new KafkaError('INVALID_REQUEST')
  if (batches.length > MAX_ACKNOWLEDGEMENT_BATCHES) throw invalidRequestError()
  let previousLastOffset = -1
  for (const { firstOffset, lastOffset, acknowledgeTypes } of batches) {
    if (firstOffset > lastOffset || firstOffset < previousLastOffset) throw invalidRequestError()
    const { length } = acknowledgeTypes
    if (length !== 1 && length !== lastOffset - firstOffset + 1) throw invalidRequestError()
    const maxTypeId = allowsRenew ? RENEW_TYPE_ID : RENEW_TYPE_ID - 1
    if (acknowledgeTypes.some((type) => type < 0 || type > maxTypeId)) throw invalidRequestError()
    previousLastOffset = lastOffset
  }
}

/**
 * Converts acknowledgement batches to ordered offset ranges that each have a single type. The batches must already be
 * validated.
 */
export function toAcknowledgementRanges(batches: readonly AcknowledgementBatch[]): AcknowledgementRange[] {
  const ranges: AcknowledgementRange[] = []
  for (const { firstOffset, lastOffset, acknowledgeTypes } of batches) {
    if (acknowledgeTypes.length === 1) {
      ranges.push({ first: firstOffset, last: lastOffset, type: acknowledgeTypeFromId(acknowledgeTypes[0]) })
      continue
    }
    acknowledgeTypes.forEach((id, index) => {
      const offset = firstOffset + index
      const type = acknowledgeTypeFromId(id)
      const previousRange = ranges.at(-1)
      if (index > 0 && previousRange !== undefined && previousRange.type === type) {
        ranges[ranges.length - 1] = { ...previousRange, last: offset }
      } else ranges.push({ first: offset, last: offset, type })
    })
  }
  return ranges
}

function acknowledgeTypeFromId(id: number | undefined): AcknowledgeType {
  const type = id === undefined ? undefined : ACKNOWLEDGE_TYPES[id]
  if (type === undefined) throw new KafkaError('INVALID_REQUEST')
  return type
}

/** Returns true if one of the acknowledgements has the type `renew`. */
export function renewsLocks(batches: readonly AcknowledgementBatch[]): boolean {
  return batches.some(({ acknowledgeTypes }) => acknowledgeTypes.includes(RENEW_TYPE_ID))
}
