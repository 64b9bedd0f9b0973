import type { Auditor } from '#broker/model'
import type { AppServices } from '#contract'
import { AppError } from '#contract/errors'
import type { SqlProgress } from '#contract/kafka/sql'
import type { ConnectionId } from '#contract/values'

/** Binds the `audit` service to one connection. */
export function createAuditor(
  service: AppServices['audit'],
  connectionId: ConnectionId,
  onProgress?: (progress: SqlProgress) => void,
): Auditor {
  return {
    audit: async (options, signal) => {
      for await (const event of service.run({ connectionId, ...options }, { signal })) {
        if ('step' in event) onProgress?.(event)
        else return event
      }
      throw new AppError('cancelled', 'The audit was stopped.')
    },
    learn: (options, signal) => service.learn({ connectionId, ...options }, { signal }),
  }
}
