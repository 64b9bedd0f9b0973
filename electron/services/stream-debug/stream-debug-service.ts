/** The `streamDebug` service: a client of the routes in `broker/ecosystem/ksql/server/debug-routes.ts`. It adds masking. */

import { z } from 'zod'
import { Masker } from '#broker/data/masking'
import type { AppServices } from '#contract'
import type { CallContext } from '#contract/define'
import { ksql } from '#contract/kafka/ksql'
import { DryRunEvent, Field, streamDebug } from '#contract/kafka/stream-debug'
import {
  type ClusterAccess,
  createKsqlRequests,
  type Input,
  type KsqlEndpoints,
} from '../../engines/cluster/index.ts'
import { ColumnMasker } from '../../engines/mask/index.ts'
import { writeStateFile } from './write-state-file.ts'

/** Names the query of a call. */
interface Subject {
  readonly queryId?: string
  readonly runId?: string
  readonly text?: string
}

export function createStreamDebugService(
  access: ClusterAccess,
  servers: KsqlEndpoints,
  files: { readonly add: AppServices['sql']['addFile']; readonly discard: (name: string) => Promise<void> },
): AppServices['streamDebug'] {
  const { send, call } = createKsqlRequests(servers)
  /** The SQL of the dry runs that are open. */
  const textByRunId = new Map<string, string>()
  const maskerOf = async (input: Input & Subject & { readonly subject?: Subject }, context: CallContext) => {
    const { connectionId } = input
    const { masking } = access.address(connectionId)
    if (masking === undefined) return null
    const catalog = ksql.catalog.output.parse(await call('catalog', { connectionId }, context))
    const { queryId, runId = '', text = textByRunId.get(runId) } = input.subject ?? input
    const query = catalog.queries.find(({ id }) => id.toUpperCase() === queryId?.toUpperCase())
    return new ColumnMasker(new Masker(masking), text ?? query?.sql ?? '', catalog)
  }
  const ask =
    <Output>(route: string, { output }: { readonly output: z.ZodType<Output> }) =>
    async (input: Input, context: CallContext) => {
      const masker = await maskerOf(input, context)
      return output.parse(maskAll(await call(`debug/${route}`, input, context), masker))
    }
  return {
    query: ask('query', streamDebug.query),
    drops: ask('drops', streamDebug.drops),
    miss: ask('miss', streamDebug.miss),
    state: ask('state', streamDebug.state),
    item: ask('item', streamDebug.item),
    async *dryRun(input, context) {
      const masker = await maskerOf(input, context)
      let runId = ''
      try {
        for await (const line of send('debug/dry-run', input, context)) {
          const event = DryRunEvent.parse(maskAll(line, masker))
          if (event.type === 'ready') textByRunId.set((runId = event.runId), input.text)
          yield event
        }
      } finally {
        textByRunId.delete(runId)
      }
    },
    async exportState(input, context) {
      const masker = await maskerOf(input, context)
      return writeStateFile(send('debug/export', input, context), {
        name: `${'queryId' in input.subject ? input.subject.queryId : 'dry-run'}-${input.store}`,
        mask: (field) => (masker === null ? field.value : maskField(field, masker)),
        addChunk: (chunk) => files.add(chunk, context),
        discard: files.discard,
      })
    },
    async test(input, context) {
      const masker = await maskerOf(input, context)
      const fields =
        masker === null ? [] : z.array(Field).parse(await call('debug/test-fields', input, context))
      const hiddenFields = fields.filter(
        (field) => masker !== null && maskField(field, masker) !== field.value,
      )
      const request = { ...input, hiddenFields }
      return streamDebug.test.output.parse(await call('debug/test', request, context))
    },
  }
}

function maskField({ name, value }: Field, masker: ColumnMasker): string | null {
  return masker.maskCell(name, value)
}

function maskAll(answer: unknown, masker: ColumnMasker | null): unknown {
  if (masker === null || typeof answer !== 'object' || answer === null) return answer
  if (Array.isArray(answer)) return answer.map((item) => maskAll(item, masker))
  if ('name' in answer && 'value' in answer)
    return { name: answer.name, value: maskField(Field.parse(answer), masker) }
  return Object.fromEntries(
    Object.entries(answer).map(([name, item]) => [
      name,
      (name === 'message' || name === 'problem') && typeof item === 'string'
        ? masker.maskRecordError(item)
        : maskAll(item, masker),
    ]),
  )
}
