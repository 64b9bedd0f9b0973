/**
 * Checks the catalogue in `broker/server/config` against the definitions in Kafka's jars, and against a running Kafka. After
 * an update of the jars, the failure lists what the new release has changed.
 */

import {
  type DescribeConfigsResponseResult,
  describeConfigs,
} from '../../../broker/protocol/generated/describe-configs.ts'
import { brokerConfigs } from '../../../broker/server/config/broker-configs.ts'
import { clientMetricsConfigs } from '../../../broker/server/config/client-metrics-configs.ts'
import {
  type ConfigCatalogue,
  type ConfigDefinition,
  normalizeValue,
  validateValue,
} from '../../../broker/server/config/definition.ts'
import { groupConfigs } from '../../../broker/server/config/group-configs.ts'
import { topicConfigs } from '../../../broker/server/config/topic-configs.ts'
import { CONFIG_RESOURCE } from '../../../broker/server/metadata/configs.ts'
import { CheckFailure } from '../checks.ts'
import { createTopicWithValues, withLoupeClient } from '../kafka-tools/tool.ts'
import type { RunContext } from '../program.ts'
import { newKafkaCommand } from '../toolchains.ts'

const CATALOGUES: Readonly<Record<string, ConfigCatalogue>> = {
  topic: topicConfigs,
  broker: brokerConfigs,
  group: groupConfigs,
  'client-metrics': clientMetricsConfigs,
}

const SAMPLES = [
  '|x|a, b,a|a,,b|*|0:1|TRUE| false |1.0|.50|1e7|1e-4f|NaN|0x10|0x1p-1',
  '-3|-1|-0|1| +07 |32768|2147483647|2147483648|9223372036854775807|9223372036854775808',
].flatMap((line) => line.split('|'))

/** Kafka checks these values after it has parsed them, or not at all. Loupe may refuse more than Kafka's definition. */
const STRICTER_CONFIGS: ReadonlySet<string> = new Set([
  'default.replication.factor',
  'errors.deadletterqueue.topic.name',
  'group.share.assignors',
  'group.streams.assignors',
  'interval.ms',
  'log.retention.ms',
  'match',
  'max.connections.per.ip.overrides',
  'offsets.topic.compression.codec',
  'remote.log.manager.task.interval.ms',
  'ssl.keystore.type',
  'ssl.truststore.type',
])

/** Loupe's start options determine these, so no value of a user reaches them. */
const DERIVED_CONFIGS = /^(controller\.quorum\.(voters|bootstrap\.servers)|process\.roles)$/

/** Loupe needs no plugin for tiered storage. */
const OTHER_DEFAULTS: ReadonlySet<string> = new Set(['remote.log.storage.system.enable'])

/** Fails with a list of all differences. */
export async function checkConfigCatalogue(loupe: RunContext, kafka: RunContext): Promise<void> {
  const definitions = await loupe.commands.run(newKafkaCommand('PrintConfigDefs', SAMPLES))
  const differences = [...compareDefinitions(definitions), ...(await compareDescriptions(loupe, kafka))]
  if (differences.length > 0)
    throw new CheckFailure(`The catalogue differs from Kafka:\n${differences.join('\n')}`)
}

function* compareDefinitions(text: string): Generator<string> {
  const rows = text.split('\n').map((line) => line.split('\t'))
  for (const [scope, catalogue] of Object.entries(CATALOGUES)) {
    const fieldsByName = new Map(
      rows.filter((row) => row[0] === scope).map(([, name = '', ...fields]) => [name, fields]),
    )
    for (const { name, isLoupeOnly, listing } of catalogue.values())
      if (fieldsByName.has(name) === (isLoupeOnly || listing === 'by-name'))
        yield `${scope} ${name}: Kafka ${fieldsByName.has(name) ? 'has' : 'does not have'} it`
    for (const [name, fields] of fieldsByName) {
      const definition = catalogue.get(name)
      const problems =
        definition === undefined
          ? [`missing: ${fields.slice(0, 3).join(' ')}`]
          : compareDefinition(definition, fields)
      for (const problem of problems) yield `${scope} ${name}: ${problem}`
    }
  }
}

function* compareDefinition(
  definition: ConfigDefinition,
  [type, isInternal, defaultText, ...pairs]: readonly string[],
): Generator<string> {
  const { name } = definition
  if (type !== definition.type) yield `the type is ${type}`
  if (isInternal === 'true' && definition.listing !== 'internal') yield 'it is internal'
  if (defaultText !== 'REQUIRED' && defaultText !== String(definition.default) && !OTHER_DEFAULTS.has(name))
    yield `the default is ${defaultText}`
  // Loupe loads no classes, and Kafka does not print passwords.
  if (type === 'CLASS' || type === 'PASSWORD' || DERIVED_CONFIGS.test(name)) return
  for (let index = 0; index < pairs.length; index += 2) {
    const [value = '', expected] = pairs.slice(index, index + 2)
    const actual = validateValue(definition, value) === null ? normalizeValue(definition, value) : 'REFUSED'
    if (actual !== expected && !(actual === 'REFUSED' && STRICTER_CONFIGS.has(name)))
      yield `"${value}" is ${expected} in Kafka, and ${actual} in Loupe`
  }
}

/** Compares which configs DescribeConfigs lists, and all their fields that do not depend on the start options. */
async function compareDescriptions(loupe: RunContext, kafka: RunContext): Promise<string[]> {
  const [actual, expected] = [await readDescriptions(loupe), await readDescriptions(kafka)]
  return [...new Set([...actual.keys(), ...expected.keys()])]
    .filter((key) => actual.get(key) !== expected.get(key))
    .map((key) => `${key}: Kafka describes ${expected.get(key)}, and Loupe ${actual.get(key)}`)
}

async function readDescriptions(run: RunContext): Promise<Map<string, string>> {
  await createTopicWithValues(run, { topic: 'plain', partitionCount: 1, values: ['x'] })
  const resources = [
    { resourceType: CONFIG_RESOURCE.TOPIC, resourceName: 'plain' },
    { resourceType: CONFIG_RESOURCE.BROKER, resourceName: '1' },
    { resourceType: CONFIG_RESOURCE.BROKER, resourceName: '' },
    { resourceType: CONFIG_RESOURCE.GROUP, resourceName: 'plain' },
    { resourceType: CONFIG_RESOURCE.CLIENT_METRICS, resourceName: 'plain' },
  ].map((resource) => ({ ...resource, configurationKeys: null }))
  const results: DescribeConfigsResponseResult[] = []
  await withLoupeClient(run, async (client) => {
    results.push(
      ...(await client.send(describeConfigs, { resources, includeSynonyms: true }, { broker: 1 })).results,
    )
  })
  const descriptions = new Map<string, string>()
  for (const { resourceType, resourceName, configs } of results)
    for (const { name, value, configSource, synonyms, ...fields } of configs) {
      if (topicConfigs.get(name)?.isLoupeOnly === true) continue
      const shown = resourceName === '1' ? fields : { ...fields, value, configSource, synonyms }
      descriptions.set(`${resourceType} ${resourceName} ${name}`, JSON.stringify(shown))
    }
  return descriptions
}
