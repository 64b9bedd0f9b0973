/**
 * Whole connectors run in Loupe and on Java's Connect with Debezium. Their records are equal, or Loupe names the difference.
 * LOUPE_TUTORIALS names a folder with further configs, as JSON files.
 */
import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { z } from 'zod'
import { BUILT_IN_PLUGINS } from '#broker/ecosystem/connect/catalog'
import { checkConfig } from '#broker/ecosystem/connect/checks/check-config'
import { type Config, splitList } from '#broker/ecosystem/connect/settings'
import {
  WORKLOAD_SERVERS,
  type WorkloadServer,
} from '#broker/ecosystem/connect/testing/workloads/workload-servers'
import { IS_SEARCH, listSeeds } from '#broker/testing/case-counts'
import { IS_FULL_RUN } from '#broker/testing/full-run'
import { skipUnless } from '#broker/testing/requirements'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { scaleTimeout } from '#broker/testing/time-limits'
import { readPastedResources } from '../../electron/engines/config-files/read-files.ts'
import { readConnectorConfig } from '../../electron/services/connect/read-config.ts'
import { CheckFailure } from '../interop/checks.ts'
import { CommandRunner } from '../interop/commands.ts'
import { generateCapture, generateSink } from '../interop/connect/pipelines/generate-configs.ts'
import {
  compareCaptures,
  compareSinks,
  type Pipeline,
  type Verdict,
} from '../interop/connect/pipelines/run-pipelines.ts'
import { SPACE, TABLES } from '../interop/connect/pipelines/shop-tables.ts'
import { openWorkerPair, type WorkerPair } from '../interop/connect/pipelines/worker-pair.ts'
import { fetchPackages, findUnavailableReason } from '../interop/toolchains.ts'

/** PostgreSQL has ten replication slots, and each config takes two. */
const BATCH_SIZE = 5
const TIMEOUT_MS = scaleTimeout(IS_FULL_RUN ? 3_600_000 : 300_000)
const TUTORIALS = process.env['LOUPE_TUTORIALS']

/** Java reads these without declaring them, or their default changes no record. */
const SAME_SETTINGS =
  /(Connector (topic\.(heartbeat\.prefix|delimiter)|signal\.kafka\.topic|money\.fraction\.digits|include\.unknown\.datatypes|database\.allowPublicKeyRetrieval|snapshot\.(locking|isolation)\.mode:.*)|TableRouter (key\.field\.name|schema\.name\.adjustment\.mode)|RecordState replace\.null\.with\.default)$/

const Definitions = z.array(z.object({ name: z.string(), default_value: z.string().nullable() }))

const commands = new CommandRunner(path.join(createTemporaryFolder(), 'output.txt'))
const skipReason =
  findUnavailableReason('java') ??
  (await fetchPackages('java', commands)
    .then(() => fetchPackages('debezium', commands))
    .then(
      () => null,
      (error: unknown) => {
        if (!(error instanceof CheckFailure)) throw error
        return `Maven could not download Kafka Connect and Debezium: ${error.message}`
      },
    ))
if (skipReason !== null) await commands.close()

describe('connectors beside Java’s', {
  ...skipUnless(skipReason === null, skipReason ?? ''),
  timeout: TIMEOUT_MS,
}, () => {
  let pair: WorkerPair
  beforeAll(async () => void (pair = await openWorkerPair(commands)), TIMEOUT_MS)
  afterAll(() => commands.close().finally(() => pair.close()), TIMEOUT_MS)

  async function readJavaDefinitions(className: string) {
    await pair.waitUntilHealthy()
    const { body } = await pair.call('java', `GET /connector-plugins/${encodeURIComponent(className)}/config`)
    return new Map(Definitions.parse(body).map(({ name, default_value }) => [name, default_value]))
  }

  async function compareInBatches(
    server: WorkloadServer,
    pipelines: readonly Pipeline[],
  ): Promise<Verdict[]> {
    const verdicts: Verdict[] = []
    for (let start = 0; start < pipelines.length; start += BATCH_SIZE) {
      const hasOddData = start % (2 * BATCH_SIZE) === BATCH_SIZE
      const batch = pipelines.slice(start, start + BATCH_SIZE)
      verdicts.push(...(await compareCaptures({ pair, server, hasOddData }, batch)))
    }
    return verdicts
  }

  for (const { name, skipReason: reason, start } of WORKLOAD_SERVERS.filter(
    (each) => each.name === 'PostgreSQL' || (IS_FULL_RUN && each.name === 'MySQL'),
  ))
    describe(name, skipUnless(reason === null, reason ?? ''), () => {
      let server: WorkloadServer
      beforeAll(async () => void (server = await start()), TIMEOUT_MS)
      afterAll(() => server.stop())
      const classOf = () => server.captureConfig(SPACE, 0)['connector.class'] ?? ''

      it('writes the same records for generated configs, or names the difference', async () => {
        const declared = await readJavaDefinitions(classOf())
        const shared = BUILT_IN_PLUGINS.find((plugin) => plugin.name === classOf())?.config.filter((each) =>
          declared.has(each.name),
        )
        // The second batch has the odd data.
        const pipelines = listSeeds(IS_FULL_RUN || IS_SEARCH ? 2 * BATCH_SIZE : BATCH_SIZE).map((seed) =>
          toPipeline(seed, generateCapture(seed, shared ?? [])),
        )
        expectExplained(name, await compareInBatches(server, pipelines))
      })

      if (TUTORIALS !== undefined)
        it('does so for the configs of tutorials', async () => {
          const pipelines = fs
            .readdirSync(TUTORIALS)
            .map((file) => ({
              name: file,
              config: readConnectorConfig(
                fs.readFileSync(path.join(TUTORIALS, file), 'utf8'),
                readPastedResources,
              ),
            }))
            .filter(({ config }) => config['connector.class'] === classOf())
            .map((each) => ({ ...each, config: fitTutorial(each.config, pair.cluster), isExported: false }))
          expectExplained(`${name}, tutorials`, await compareInBatches(server, pipelines))
        })
    })

  it('writes the same dead letters', async () => {
    const pipelines = listSeeds(IS_FULL_RUN || IS_SEARCH ? 8 : 3).map((seed) =>
      toPipeline(seed, generateSink(seed)),
    )
    expectExplained('Sinks', await compareSinks(pair, pipelines))
  })

  it('names each setting that only Loupe declares, or that has another default', async () => {
    const problems: string[] = []
    const { body } = await pair
      .waitUntilHealthy()
      .then(() => pair.call('java', 'GET /connector-plugins?connectorsOnly=false'))
    const classNames = z
      .array(z.object({ class: z.string() }))
      .parse(body)
      .map((each) => each.class)
    const plugins = BUILT_IN_PLUGINS.filter(
      ({ name }) => classNames.includes(name) && !name.includes('.mirror.'),
    )
    for (const { name: className, type, config } of plugins) {
      const declared = await readJavaDefinitions(className)
      const prefix = {
        transformation: 'transforms.t.',
        predicate: 'predicates.t.',
        converter: 'value.converter.',
        source: '',
        sink: '',
      }[type]
      const base = {
        transforms: 't',
        predicates: 't',
        [prefix === '' ? 'connector.class' : type === 'converter' ? 'value.converter' : `${prefix}type`]:
          className,
      }
      const isNamed = (name: string, value: string) =>
        checkConfig({ ...base, [prefix + name]: value }).some(({ setting }) => setting === prefix + name)
      for (const { name, support, default: own = '' } of config.filter(
        (each) => each.support !== 'no-effect',
      )) {
        const other = declared.get(name) ?? ''
        if (
          !declared.has(name) &&
          support === undefined &&
          !['true', 'false'].some((value) => isNamed(name, value))
        )
          problems.push(`${className} ${name}`)
        if (declared.has(name) && own.toLowerCase() !== other.toLowerCase() && !isNamed(name, ''))
          problems.push(`${className} ${name}: ${own} ≠ ${other}`)
      }
    }
    expect(plugins.length).toBeGreaterThan(30)
    expect(problems.filter((text) => !SAME_SETTINGS.test(text))).toEqual([])
  })
})

function toPipeline(seed: number, config: Config): Pipeline {
  return { name: `seed ${seed}`, config, isExported: seed % 2 === 0 }
}

/** A tutorial gets the servers of the comparison, and its tables if it names others. */
function fitTutorial(original: Config, { bootstrap, schemaRegistry }: WorkerPair['cluster']): Config {
  const toLocal = (name: string, value: string) => {
    if (name.endsWith('bootstrap.servers')) return bootstrap
    return value.includes('://') ? (schemaRegistry ?? '') : value
  }
  const config = Object.fromEntries(
    Object.entries(original).map(([name, value]) => [name, toLocal(name, value)]),
  )
  const ids = TABLES.map((table) => `${SPACE}.${table}`)
  const {
    'schema.include.list': _schemas,
    'publication.name': _publication,
    'table.include.list': tables,
    ...rest
  } = config
  const isOutbox = Object.values(config).some((value) => value.endsWith('EventRouter'))
  const fits = splitList(tables).some((source) => ids.some((id) => id.match(`^(${source})$`)))
  return {
    ...rest,
    ...(fits && tables
      ? { 'table.include.list': tables }
      : isOutbox && { 'table.include.list': `${SPACE}.outboxevent` }),
  }
}

function expectExplained(title: string, verdicts: readonly Verdict[]): void {
  const groups = Map.groupBy(verdicts, ({ outcome }) => outcome)
  const compared = [...(groups.get('equal') ?? []), ...(groups.get('named') ?? [])]
  const recordCount = compared.reduce((sum, verdict) => sum + verdict.recordCount, 0)
  if (IS_FULL_RUN) {
    const lines = verdicts
      .filter(({ outcome }) => outcome !== 'equal')
      .map(
        ({ name, outcome, details }) =>
          `  ${name}: ${outcome}: ${outcome === 'unexplained' ? details : details.slice(0, 150)}`,
      )
    process.stdout.write(
      [
        `${title}: ${[...groups].map(([outcome, { length }]) => `${length} ${outcome}`).join(', ')}; ${recordCount} records`,
        ...lines,
      ]
        .map((line) => `${line}\n`)
        .join(''),
    )
  }
  expect((groups.get('unexplained') ?? []).map(({ details }) => details).join('\n\n')).toBe('')
  expect(compared.length).toBeGreaterThan(verdicts.length / 3)
  expect(recordCount).toBeGreaterThan(compared.length)
}
