/** The `streamDebug` service: a client of the routes in `broker/ecosystem/ksql/server/debug-routes.ts`. It adds masking. */
import { z } from 'zod'
import type { AppServices } from '#contract'
import type { CallContext } from '#contract/define'
import { DryRunEvent, Field, streamDebug } from '#contract/stream-debug'
import type { ClusterAccess } from '../shared/cluster/cluster-access.ts'
import { createKsqlRequests, type Input, type KsqlEndpoints } from '../shared/ksql-requests.ts'
import { MASK, Masker } from '../shared/payloads/masker.ts'
import { writeStateFile } from './write-state-file.ts'

export function createStreamDebugService(
  access: ClusterAccess,
  servers: KsqlEndpoints,
  addFile: AppServices['sql']['addFile'],
): AppServices['streamDebug'] {
  const { send, call } = createKsqlRequests(servers)
  const maskerOf = ({ connectionId }: Input) => {
    const { masking } = access.address(connectionId)
    return masking === undefined ? null : new Masker(masking)
  }
  const ask =
    <Output>(route: string, { output }: { readonly output: z.ZodType<Output> }) =>
    async (input: Input, context: CallContext) =>
      output.parse(maskAll(await call(`debug/${route}`, input, context), maskerOf(input)))
  return {
    query: ask('query', streamDebug.query),
    drops: ask('drops', streamDebug.drops),
    miss: ask('miss', streamDebug.miss),
    state: ask('state', streamDebug.state),
    item: ask('item', streamDebug.item),
    async *dryRun(input, context) {
      const masker = maskerOf(input)
      for await (const line of send('debug/dry-run', input, context))
        yield DryRunEvent.parse(maskAll(line, masker))
    },
    exportState(input, context) {
      const masker = maskerOf(input)
      return writeStateFile(send('debug/export', input, context), {
        name: `${'queryId' in input.subject ? input.subject.queryId : 'dry-run'}-${input.store}`,
        mask: (field) => (masker === null ? field.value : maskField(field, masker)),
        addChunk: (chunk) => addFile(chunk, context),
      })
    },
    async test(input, context) {
      const masker = maskerOf(input)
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

/** A name can be a path or an expression, such as `UCASE(U.EMAIL)`. Each of its words counts as a field. */
function maskField({ name, value }: Field, masker: Masker): string | null {
  if (value === null) return null
  return [name, ...name.split(/[^\p{L}\d_]+/u)].some((word) => word !== '' && masker.hidesField(word))
    ? MASK
    : masker.mask(value)
}

function maskAll(answer: unknown, masker: Masker | null): unknown {
  if (masker === null || typeof answer !== 'object' || answer === null) return answer
  if (Array.isArray(answer)) return answer.map((item) => maskAll(item, masker))
  if ('name' in answer && 'value' in answer)
    return { name: answer.name, value: maskField(Field.parse(answer), masker) }
  return Object.fromEntries(
    Object.entries(answer).map(([name, item]) => [
      name,
      name === 'message' && typeof item === 'string' ? masker.mask(item) : maskAll(item, masker),
    ]),
  )
}
