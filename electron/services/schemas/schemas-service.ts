/**
 * The `schemas` service. A worker thread does the work: large schemas take seconds to compare and would otherwise block
 * the app.
 */

import { findSubject, listSubjects } from '#broker/client'
import { ServiceError } from '#broker/system'
import type { AppServices } from '#contract'
import { incomplete } from '#contract/caveat'
import { AppError } from '#contract/errors'
import type { ConnectionId } from '#contract/values'
import { type ClusterAccess, withAppErrors } from '../../engines/cluster/index.ts'
import type { ServiceThread } from '../../runtime/service-thread.ts'
import { createReaderCache } from './reader-cache.ts'
import type { schemasContract } from './schemas-contract.ts'

type Schemas = AppServices['schemas']

export function createSchemasService(
  access: ClusterAccess,
  thread: ServiceThread<typeof schemasContract>,
): Schemas {
  const withConnectionSettings = <Input extends { readonly connectionId: ConnectionId }>(input: Input) => ({
    ...access.address(input.connectionId),
    input,
  })
  const getWorkerClient = async () => (await thread.client()).schemas
  const readerFor = createReaderCache()
  return {
    // `list` does not parse schemas, so it does not need the worker thread.
    list: async ({ connectionId, withDeleted }, { signal }) => {
      const address = access.address(connectionId)
      const reader = readerFor(address)
      const [{ names: subjects, gap }, compatibility] = await Promise.all([
        listSubjects(reader.client, { withDeleted, signal }),
        reader.globalLevel(signal),
      ])
      return {
        subjects,
        caveats: gap === null ? [] : [incomplete('unreadable', gap, { subject: 'subjects' })],
        compatibility,
        url: address.schemaRegistry?.url ?? '',
      }
    },
    subjectOf: async ({ connectionId, ...topicPart }, { signal }) =>
      findSubject(readerFor(access.address(connectionId)).client, {
        ...topicPart,
        findClusterId: () =>
          withAppErrors(
            'Reading the cluster id',
            async () => (await access.client(connectionId).metadata({ topics: [], signal })).clusterId,
          ),
      }).catch((cause: unknown) => {
        throw cause instanceof ServiceError ? new AppError('invalid-input', cause.message, { cause }) : cause
      }),
    summaries: async (input, context) =>
      (await getWorkerClient()).summaries(withConnectionSettings(input), context),
    details: async (input, context) =>
      (await getWorkerClient()).details(withConnectionSettings(input), context),
    search: async (input, context) =>
      (await getWorkerClient()).search(withConnectionSettings(input), context),
    versions: async (input, context) => {
      const call = withConnectionSettings(input)
      readerFor(call) // without a registry, this fails before the thread starts
      return (await getWorkerClient()).versions(call, context)
    },
    compare: async (input, context) =>
      (await getWorkerClient()).compare(withConnectionSettings(input), context),
    usage: async (input, context) => (await getWorkerClient()).usage(withConnectionSettings(input), context),
    check: async (input, context) => (await getWorkerClient()).check(withConnectionSettings(input), context),
    checkFiles: async (input, context) =>
      (await getWorkerClient()).checkFiles(withConnectionSettings(input), context),
    impact: (input, context) =>
      thread.stream(context, ({ schemas }) => schemas.impact(withConnectionSettings(input), context)),
    inferSchema: async (input, context) =>
      (await getWorkerClient()).inferSchema(withConnectionSettings(input), context),
  }
}
