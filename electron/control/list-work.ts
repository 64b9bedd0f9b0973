import { fieldsOf } from '#broker/base'
import type { HostedService } from '#broker/ecosystem/service'
import { HttpClient, systemRuntime } from '#broker/system'
import { AppError } from '#contract/errors'
import { DEFAULT_TIMEOUT_MS, type TestCluster } from './test-cluster.ts'

/** Returns the names of the connectors, streams, tables and persistent queries, each by a text that defines it. */
export async function listWork({ services: { connect, ksql } }: TestCluster): Promise<Map<string, string>> {
  const work = new Map<string, string>()
  if (connect && (await mayHaveWork(connect)))
    for (const [name, item] of Object.entries(fieldsOf(await ask(connect, 'connectors?expand=info')))) {
      const config = fieldsOf(fieldsOf(fieldsOf(item)['info'])['config'])
      const settings = Object.keys(config)
        .toSorted()
        .map((key) => [key, config[key]])
      work.set(JSON.stringify([name, settings]), `the connector ${name}`)
    }
  if (ksql && (await mayHaveWork(ksql))) {
    const answers = [await ask(ksql, 'ksql', { ksql: 'SHOW STREAMS; SHOW TABLES; SHOW QUERIES;' })].flat()
    const list = (key: string) => answers.flatMap((answer) => fieldsOf(answer)[key] ?? []).map(fieldsOf)
    for (const { type, name, topic } of [...list('streams'), ...list('tables')])
      if (name !== 'KSQL_PROCESSING_LOG')
        work.set(JSON.stringify([type, name, topic]), `the ${String(type).toLowerCase()} ${String(name)}`)
    for (const { id, queryType, queryString } of list('queries'))
      if (queryType === 'PERSISTENT') work.set(String(queryString), `the query ${String(id)}`)
  }
  return work
}

/** A stream without a query does not count as stored work. */
export async function mayHaveWork(service: HostedService): Promise<boolean> {
  return service.isUsed || (await service.hasStoredWork())
}

async function ask({ endpoint }: HostedService, path: string, body?: object): Promise<unknown> {
  const { isOk, text } = await new HttpClient(systemRuntime, endpoint).send({
    method: body ? 'POST' : 'GET',
    path,
    headers: { 'content-type': 'application/json', connection: 'close', 'user-agent': 'loupe' },
    ...(body && { body: JSON.stringify(body) }),
    signal: AbortSignal.timeout(DEFAULT_TIMEOUT_MS),
  })
  if (!isOk) throw new AppError('cluster-error', `Loupe cannot list the connectors and queries: ${text}`)
  return JSON.parse(text)
}
