import { DiskError } from '../../base/runtime/index.ts'
import { KafkaError } from '../../protocol/index.ts'

/**
 * Runs `task` and converts disk errors to KAFKA_STORAGE_ERROR. `operation` is the start of the error message.
 * Other errors are rethrown unchanged.
 */
export function wrapDiskErrors<T>(operation: string, task: () => T): T {
  try {
    return task()
  } catch (error) {
    throw toStorageError(operation, error)
  }
}

/** Converts a disk error to KAFKA_STORAGE_ERROR. Returns other errors unchanged. */
export function toStorageError(operation: string, error: unknown): unknown {
  if (!(error instanceof DiskError)) return error
  return new KafkaError(
    'KAFKA_STORAGE_ERROR',
    `${operation} failed: ${describeDiskError(error)} (${error.path})`,
    {
      cause: error,
    },
  )
}

/** Returns a readable description of a disk error, for use in error messages. */
export function describeDiskError(error: DiskError): string {
  return error.code === 'DISK_FULL' ? 'the disk is full' : error.message
}

/** If a full disk caused `error`, returns the underlying disk error. Otherwise returns null. */
export function findFullDiskError(error: unknown): DiskError | null {
  if (!(error instanceof KafkaError) || !(error.cause instanceof DiskError)) return null
  return error.cause.code === 'DISK_FULL' ? error.cause : null
}
