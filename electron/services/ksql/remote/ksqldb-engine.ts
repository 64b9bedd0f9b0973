/** Runs scripts on a ksqlDB server, with the routes `/ksql` and `/query` of its documented REST API. */
import { z } from 'zod'
import {
  parseStatement,
  type Span,
  splitStatements,
  tokenize,
  type Variables,
  withVariable,
} from '#broker/ecosystem/ksql/index'
import type { EngineJob, KsqlEvent, KsqlSource, KsqlStep } from '#contract/kafka/ksql'
import type { ConnectionId } from '#contract/values'
import { type EngineClient, findCause } from '../../../engines/cluster/index.ts'
import type { KsqlAccess } from '../ksql-servers.ts'
import { Entity, SourceDescription, toEvents } from './ksqldb-entities.ts'
import { readQuery } from './ksqldb-query.ts'
import {
  openEngine,
  type RemoteScript,
  type RemoteStatement,
  runStatements,
  toSteps,
} from './remote-script.ts'

/** The first failed queries get their cause. */
const MAX_EXPLAINED_QUERIES = 10

const KINDS: readonly (readonly [RegExp, RemoteStatement['kind']])[] = [
  [/^(SELECT|PRINT)$/i, 'query'],
  [/^(SHOW|LIST|DESCRIBE|EXPLAIN|ASSERT)$/i, 'read'],
  [/^(UN)?(SET|DEFINE)$/i, 'setup'],
]

const Query = z.object({
  id: z.string(),
  queryString: z.string(),
  state: z.string().nullish(),
  statusCount: z.record(z.string(), z.number()).nullish(),
})
const Explanation = z.object({
  queryDescription: z.object({ queryErrors: z.array(z.object({ errorMessage: z.string() })).nullish() }),
})

export class KsqlDbEngine {
  readonly #access: KsqlAccess

  constructor(access: KsqlAccess) {
    this.#access = access
  }

  listSteps(script: Span & { readonly text: string }): KsqlStep[] {
    return toSteps(readStatements(script.text), script)
  }

  /** The server keeps no session, so each request carries what SET and DEFINE have set. */
  run(script: RemoteScript, signal: AbortSignal): AsyncGenerator<KsqlEvent> {
    const client = openEngine(this.#access, script.connectionId, 'ksqlDb')
    const properties = new Map<string, string>([['auto.offset.reset', script.startAt]])
    let variables: Variables = {}
    // With it, a server behind a load balancer waits until it knows the earlier statements.
    let commandSequenceNumber: number | undefined
    async function* run({ text, kind }: RemoteStatement): AsyncGenerator<KsqlEvent> {
      signal.throwIfAborted()
      if (kind === 'setup') {
        const { statement } = parseStatement(text, { variables })
        if (statement.kind === 'defineVariable')
          variables = withVariable(variables, statement.name, statement.value)
        else if (statement.kind === 'setProperty' && statement.value !== null)
          properties.set(statement.name, statement.value)
        else if (statement.kind === 'setProperty') properties.delete(statement.name)
        return yield { type: 'message', text: 'Done. It applies to the statements below it.' }
      }
      const body = {
        ksql: `${text};`,
        streamsProperties: Object.fromEntries(properties),
        ...(Object.keys(variables).length > 0 && { sessionVariables: variables }),
        commandSequenceNumber,
      }
      if (kind === 'query') return yield* readQuery(client, { body, variables, signal })
      // A change is not cancelled, because the activity log must learn its result.
      const entities = await client.request(z.array(Entity), {
        path: 'ksql',
        body,
        signal: kind === 'change' ? undefined : signal,
      })
      commandSequenceNumber = Math.max(
        -1,
        ...entities.map((entity) => entity.commandSequenceNumber ?? -1),
        commandSequenceNumber ?? -1,
      )
      if (commandSequenceNumber < 0) commandSequenceNumber = undefined
      if (entities.length === 0) yield { type: 'message', text: 'Done.' }
      yield* entities.flatMap(toEvents)
    }
    return runStatements(script, { statements: readStatements(script.text), secrets: [], run })
  }

  async listSources(connectionId: ConnectionId, signal: AbortSignal): Promise<KsqlSource[]> {
    const client = openEngine(this.#access, connectionId, 'ksqlDb')
    const lists = await client.request(
      z.array(z.object({ sourceDescriptions: z.array(SourceDescription) })),
      {
        path: 'ksql',
        body: { ksql: 'SHOW STREAMS EXTENDED; SHOW TABLES EXTENDED;' },
        signal,
      },
    )
    return lists
      .flatMap((list) => list.sourceDescriptions)
      .sort((left, right) => left.name.localeCompare(right.name))
  }

  async listJobs(connectionId: ConnectionId, signal: AbortSignal): Promise<EngineJob[]> {
    const client = openEngine(this.#access, connectionId, 'ksqlDb')
    const [{ queries }] = await client.request(z.tuple([z.object({ queries: z.array(Query) })]), {
      path: 'ksql',
      body: { ksql: 'SHOW QUERIES;' },
      signal,
    })
    let explainedCount = 0
    const jobs = queries.toReversed().map(async ({ id, queryString, state, statusCount }) => {
      const name = /^[A-Z]\w*$/i.test(id) ? id : `\`${id.replaceAll('`', '``')}\``
      // A query runs on each server of the cluster, and can fail on only one.
      const hasFailed = state === 'ERROR' || Boolean(statusCount?.['ERROR'])
      return {
        id,
        name: queryString,
        state: hasFailed ? 'ERROR' : (state ?? Object.keys(statusCount ?? {})[0] ?? ''),
        startedAtMs: null,
        problem:
          hasFailed && explainedCount++ < MAX_EXPLAINED_QUERIES ? await explain(client, name, signal) : null,
        stopStatement: `TERMINATE ${name}`,
      }
    })
    return Promise.all(jobs)
  }
}

async function explain(client: EngineClient, name: string, signal: AbortSignal): Promise<string> {
  const answer = await client
    .request(z.array(Explanation), { path: 'ksql', body: { ksql: `EXPLAIN ${name};` }, signal })
    .catch(() => []) // the query may have ended since it was listed
  return findCause(answer[0]?.queryDescription.queryErrors?.at(-1)?.errorMessage ?? '')
}

function readStatements(script: string): RemoteStatement[] {
  return splitStatements(script).map((span) => {
    const text = script.slice(span.start, span.end).replace(/;$/, '')
    const firstWord = tokenize(text)[0]?.raw ?? ''
    return { ...span, text, kind: KINDS.find(([pattern]) => pattern.test(firstWord))?.[1] ?? 'change' }
  })
}
