import { BoundedCache } from '#broker/base'
import { systemRuntime } from '#broker/system'
import { AppError } from '#contract/errors'
import type { ClusterAddress } from '../../engines/cluster/index.ts'
import { openRegistry, RegistryReader } from '../../engines/decode/index.ts'

/** Maximum number of registries with cached schemas. The least recently used registry is removed first. */
const MAX_REGISTRIES = 16

/**
 * Caches one `RegistryReader` per registry. The returned function throws an AppError (code `unsupported`) if the
 * connection has no registry.
 */
export function createReaderCache(): (address: Pick<ClusterAddress, 'schemaRegistry'>) => RegistryReader {
  const readers = new BoundedCache<string, RegistryReader>(MAX_REGISTRIES)
  return ({ schemaRegistry }) => {
    if (schemaRegistry === null)
      throw new AppError(
        'unsupported',
        'This connection has no schema registry. Add its URL to the connection.',
      )
    const key = JSON.stringify(schemaRegistry)
    const reader =
      readers.get(key) ?? new RegistryReader(openRegistry(schemaRegistry), () => systemRuntime.clock.nowMs())
    readers.set(key, reader)
    return reader
  }
}
