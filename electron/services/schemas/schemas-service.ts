/**
 * The `schemas` service. A worker thread does the work: large schemas take seconds to compare and would otherwise block
 * the app.
 */

import type { AppServices } from '#contract'
import type { ConnectionId } from '#contract/values'
import type { ClusterAccess } from '../cluster-access.ts'
import type { ServiceThread } from '../service-thread.ts'
import { createReaderCache } from './reader-cache.ts'
import type { schemasContract } from './schemas-contract.ts'

type Schemas = AppServices['schemas']

export function createSchemasService(
  access: ClusterAccess,
  thread: ServiceThread<typeof schemasContract>,
): Schemas {
  const call = <Input extends { readonly connectionId: ConnectionId }>(input: Input) => ({
    ...access.address(input.connectionId),
    input,
  })
  const client = async () => (await thread.client()).schemas
  const readerFor = createReaderCache()
  return {
    // The list parses no schemas, so it does not wait for the thread to start.
    list: async ({ connectionId, withDeleted }, { signal }) => {
      const address = access.address(connectionId)
      const reader = readerFor(address)
      const [subjects, compatibility] = await Promise.all([
        reader.subjects({ withDeleted, signal }),
        reader.defaultLevel(signal),
      ])
      return { subjects, compatibility, url: address.schemaRegistry?.url ?? '' }
    },
    details: async (input, context) => (await client()).details(call(input), context),
    search: async (input, context) => (await client()).search(call(input), context),
    versions: async (input, context) => (await client()).versions(call(input), context),
    compare: async (input, context) => (await client()).compare(call(input), context),
    usage: async (input, context) => (await client()).usage(call(input), context),
    check: async (input, context) => (await client()).check(call(input), context),
    impact: (input, context) => thread.stream(context, ({ schemas }) => schemas.impact(call(input), context)),
    sample: async (input, context) => (await client()).sample(call(input), context),
  }
}
