/** The routes of ksqlDB's REST API for statements, and about the server. */
import { z } from 'zod'
import { HttpError, type HttpRoute, jsonReply } from '../../../system/index.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { answerStatement, commandIdOf, findTransientQuery } from './answer-statement.ts'
import type { KsqlServer } from './ksql-server.ts'
import { readBody, toHttpError } from './rest-body.ts'
import { checkStep, createSession, readScript } from './script.ts'

/** The release of ksqlDB whose documentation Loupe follows. Clients select features by it. */
const API_VERSION = '8.1.0'
const HEALTH_TIMEOUT_MS = 5_000

const Settings = z.record(z.string(), z.unknown()).nullish()

/** The body of `/ksql` and `/query`. */
export const KsqlRequest = z.object({
  ksql: z.string(),
  streamsProperties: Settings,
  sessionVariables: Settings,
})

/** The routes that any authenticated user may call. */
export function serverRoutes({ parts: { client }, serviceId }: KsqlServer): HttpRoute[] {
  const readClusterId = async () =>
    (await client.metadata({ topics: [], fresh: true, timeoutMs: HEALTH_TIMEOUT_MS })).clusterId
  const get = (path: string, answer: () => Promise<object>): HttpRoute => ({
    method: 'GET',
    path,
    handle: async () => jsonReply(await answer()),
  })
  const info = async () => ({
    KsqlServerInfo: {
      version: API_VERSION,
      kafkaClusterId: await readClusterId(),
      ksqlServiceId: serviceId,
      serverStatus: 'RUNNING',
    },
  })
  const metadataId = async () => ({
    scope: { path: [], clusters: { 'kafka-cluster': await readClusterId(), 'ksql-cluster': serviceId } },
    id: '',
  })
  return [
    get('/', info),
    get('/info', info),
    get('/v1/metadata', async () => ({ version: API_VERSION, clusterId: await metadataId() })),
    get('/v1/metadata/id', metadataId),
    {
      method: 'GET',
      path: '/healthcheck',
      handle: async () => {
        const isHealthy = await readClusterId().then(
          () => true,
          () => false,
        )
        const details = { metastore: { isHealthy }, kafka: { isHealthy }, commandRunner: { isHealthy } }
        return jsonReply({ isHealthy, details }, { status: isHealthy ? 200 : 503 })
      },
    },
  ]
}

/** `/ksql` and `/status`. */
export function statementRoutes(server: KsqlServer): HttpRoute[] {
  return [
    {
      method: 'POST',
      path: '/ksql',
      handle: async (request) => {
        const { ksql, streamsProperties, sessionVariables } = await readBody(request, KsqlRequest)
        const entities: object[] = []
        let statementText = ksql
        try {
          // As in ksqlDB, no statement runs if a later one has a mistake.
          const steps = [...readScript(ksql, createSession(streamsProperties, sessionVariables))]
          const sandbox = await server.openSandbox()
          for (const step of steps) {
            statementText = step.text
            if (step.statement.kind === 'query' || step.statement.kind === 'print')
              throw new KsqlError('Send SELECT and PRINT to /query or /query-stream.')
            if (findTransientQuery(server, step) === undefined) await checkStep(step, sandbox)
          }
          for (const step of steps) {
            statementText = step.text
            const { entity } = await answerStatement(server, step, request.signal)
            if (entity !== null) entities.push({ statementText, warnings: [], ...entity })
          }
        } catch (error) {
          throw toHttpError(error, { statementText, entities })
        }
        return jsonReply(entities)
      },
    },
    {
      method: 'GET',
      path: '/status',
      handle: () =>
        jsonReply({
          commandStatuses: Object.fromEntries(
            server.commands().map((command) => [commandIdOf(command), 'SUCCESS']),
          ),
        }),
    },
    {
      method: 'GET',
      path: '/status/*',
      handle: (request) => {
        const id = request.param('*')
        const hasId = (other: string) => other.replaceAll('`', '') === id.replaceAll('`', '')
        if (!server.commands().map(commandIdOf).some(hasId))
          throw new HttpError(404, `There is no command ${id}.`)
        return jsonReply({ status: 'SUCCESS', message: 'The statement has been executed.' })
      },
    },
  ]
}
