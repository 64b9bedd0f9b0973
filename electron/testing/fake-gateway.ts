/** Stands in for Flink's SQL Gateway in tests that must run without Java. `npm run interop` uses the real one. */
import type http from 'node:http'
import { json } from 'node:stream/consumers'
import { z } from 'zod'
import { nodeHttp } from '#broker/system/http/node-http'

const FRAMES = '\tat org.apache.flink.Something.run(Something.java:1)\n'.repeat(150)

export type FakeGateway = Awaited<ReturnType<typeof startFakeGateway>>

/** A statement with the word `wrong` fails, and the error quotes it. A SELECT sends one row with an update, and never ends. */
export async function startFakeGateway(authorization?: string) {
  const statements: string[] = []
  const sessions = new Set<string>()
  const jobs = new Map<string, string>()
  let sessionCount = 0
  const fail = (message: string) => ({
    errors: [
      'Internal server error.',
      `<Exception on server side:\norg.apache.flink.SqlGatewayException: Failed to fetchResults.\n${FRAMES}Caused by: org.apache.flink.FlinkException: ${message}\n${FRAMES}\nEnd of exception on server side>`,
    ],
  })
  const page = (names: readonly string[], rows: readonly (readonly unknown[])[], rest: object = {}) => ({
    resultType: 'PAYLOAD',
    results: {
      columns: names.map((name) => ({ name, logicalType: { type: 'VARCHAR' } })),
      data: rows.map(([kind, ...fields]) => ({ kind, fields })),
    },
    ...rest,
  })
  const resultOf = (statement: string, token: string) => {
    if (statement.includes('wrong')) return fail(`Cannot run ${statement}`)
    if (statement === 'SHOW JOBS')
      return page(
        ['id', 'name', 'status', 'start'],
        [...jobs].map(([id, state]) => ['INSERT', id, 'flink-job', state, '2026-01-15T10:00:00']),
      )
    if (statement.startsWith('SHOW CREATE'))
      return page(['result'], [['INSERT', statements.findLast((text) => text.startsWith('CREATE'))]])
    const jobID = statement.startsWith('INSERT')
      ? `job${jobs.size + 1}`
      : /^STOP JOB '(\w+)'/.exec(statement)?.[1]
    if (jobID !== undefined) jobs.set(jobID, statement.startsWith('INSERT') ? 'RUNNING' : 'CANCELED')
    if (statement.startsWith('INSERT')) return page(['job id'], [['INSERT', jobID]], { jobID })
    if (!statement.startsWith('SELECT'))
      return page(['result'], [['INSERT', 'OK']], { resultKind: 'SUCCESS' })
    if (token === '0') jobs.set('query', 'RUNNING')
    const rows = [
      ['INSERT', 'ada@example.org', '1'],
      ['UPDATE_BEFORE', 'ada@example.org', '1'],
      ['UPDATE_AFTER', 'ada@example.org', '2'],
    ]
    return page(['email', 'n'], token === '0' ? rows : [], {
      jobID: 'query',
      nextResultUri: '/v2/sessions/s/operations/o/result/1',
    })
  }
  const answer = async (request: http.IncomingMessage): Promise<object> => {
    const [, , , session, part, operation, , token] = (request.url ?? '').split(/[/?]/)
    if (request.url === '/v1/info') return { productName: 'Apache Flink', version: '2.2.1' }
    if (session === undefined)
      return sessions.add(`s${++sessionCount}`) && { sessionHandle: `s${sessionCount}` }
    if (!sessions.has(session)) return fail(`Session '${session}' does not exist.`)
    if (part === undefined) sessions.delete(session)
    if (request.method === 'DELETE') return { status: 'CLOSED' }
    if (part !== 'statements') return resultOf(statements[Number(operation)] ?? '', token ?? '')
    const { statement } = z.object({ statement: z.string() }).parse(await json(request))
    return { operationHandle: String(statements.push(statement) - 1) }
  }
  const server = nodeHttp.createServer((request, response) => {
    if (request.headers.authorization !== authorization) return void response.writeHead(401).end()
    void answer(request).then((body) =>
      response.writeHead('errors' in body ? 500 : 200).end(JSON.stringify(body)),
    )
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const { port } = z.object({ port: z.number() }).parse(server.address())
  return {
    url: `http://127.0.0.1:${port}`,
    statements,
    sessions,
    jobs,
    stop: () => {
      server.close()
      server.closeAllConnections()
    },
  }
}
