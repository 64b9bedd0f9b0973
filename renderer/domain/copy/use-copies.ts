import type { Copy } from '#contract/kafka/copy'
import { useContractStream } from '../../bridge/contract-requests.ts'
import { useLatest } from '../../bridge/use-stream.ts'

/** Returns the copies that were started, oldest first, or undefined while they load. */
export function useCopies(): readonly Copy[] | undefined {
  return useLatest(useContractStream('copy.watch', {})).latest
}

export function isFinished({ state }: Copy): boolean {
  return state === 'done' || state === 'cancelled'
}
