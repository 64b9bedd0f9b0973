/**
 * Runs one query of the benchmark after the other. A line `QUERY ID PREFIX` starts a query, which prints `running`.
 * The next line stops it, and it prints `stopped STATE_BYTES`.
 */
import readline from 'node:readline'
import { isCatalogStatement, KsqlEngine, MemoryCluster } from '../../../broker/ecosystem/ksql/engine/index.ts'
import { parseStatement } from '../../../broker/ecosystem/ksql/language/parse-statement.ts'
import { KafkaStreams, type Topology } from '../../../broker/streams-library.ts'
import { LIVE_PREFIX, type QueryName, statementsFor } from './queries.ts'

let streams: KafkaStreams | null = null
for await (const line of readline.createInterface({ input: process.stdin })) {
  if (streams !== null) {
    const { stateBytes } = streams.metrics()
    await streams.stop()
    streams = null
    process.stdout.write(`stopped ${stateBytes}\n`)
    continue
  }
  const [name = '', applicationId = '', prefix = ''] = line.split(' ')
  // The benchmark sends the names of its queries.
  streams = new KafkaStreams(
    await compile(statementsFor(name as QueryName, { prefix, sink: applicationId }), prefix),
    {
      applicationId,
      instanceId: 'bench',
      isCacheEnabled: !prefix.startsWith(LIVE_PREFIX),
      bootstrapServers: process.argv[2] ?? '',
      onStateChange: (state, error) => {
        if (error !== null) throw error
        if (state === 'running') process.stdout.write('running\n')
      },
    },
  )
  await streams.start()
}

async function compile(statements: readonly string[], prefix: string): Promise<Topology> {
  const cluster = new MemoryCluster()
  for (const name of ['persons', 'auctions', 'bids', 'visits'])
    cluster.topics.set(prefix + name, { partitionCount: 4, replicationFactor: 1 })
  const engine = new KsqlEngine(cluster)
  for (const source of statements) {
    const { statement, text } = parseStatement(source)
    if (isCatalogStatement(statement)) await engine.execute({ statement, text })
  }
  const [query] = engine.catalog.queries.values()
  if (!query?.plan) throw new TypeError('the statements start no query')
  return query.plan.topology
}
