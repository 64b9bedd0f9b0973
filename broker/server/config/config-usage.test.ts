/** Checks that each config is either read by the broker or marked as having no effect. */
import fs from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { brokerConfigs } from './broker-configs.ts'
import { clientMetricsConfigs } from './client-metrics-configs.ts'
import type { ConfigDefinition } from './definition.ts'
import { groupConfigs } from './group-configs.ts'
import { topicConfigs } from './topic-configs.ts'
import { CONFIGS_WITHOUT_EFFECT } from './without-effect.ts'

const ROOT = path.resolve(import.meta.dirname, '../..')

/**
 * Files that mention config names but do not read the values, such as config definitions and tests. Some properties of
 * the client have the same name as a broker config.
 */
const IGNORED_FILES =
  /\.test\.ts$|^testing\/|^protocol\/|^client\/(?!connection\/)|-client-properties\.ts$|^server\/config\/(.*-configs|alter|broker-rules|without-effect)\.ts$|\/(mirror-file|oauth-settings)\.ts$|^(start-options|timer-profiles)\.ts$/

/**
 * These files copy configs into typed settings. A config in these files has an effect only if another file reads the
 * matching settings field.
 */
const SETTINGS_FILES = new Set([
  'server/config/broker-settings.ts',
  'server/config/topic-settings.ts',
  'server/config/group-settings.ts',
])

const sourceTextByFile = new Map(
  fs
    .readdirSync(ROOT, { recursive: true, encoding: 'utf8' })
    .map((file) => file.replaceAll(path.sep, '/'))
    .filter((file) => file.endsWith('.ts') && !IGNORED_FILES.test(file))
    .map((file) => [file, fs.readFileSync(path.join(ROOT, file), 'utf8')] as const),
)

/** All identifiers that are read outside the definitions in `config/`. Declarations and assignments do not count, but destructuring does. */
const usedIdentifiers = new Set(
  [...sourceTextByFile].flatMap(([file, text]) =>
    /^server\/config\/(?!log-config)/.test(file)
      ? []
      : Array.from(text.matchAll(/\b(\w+)\b(?!\??:(?!.*\} = ))/g), ([, word]) => word ?? ''),
  ),
)

/** Returns the files that read the config with this name. */
function findFilesReadingConfig(name: string): string[] {
  const literal = `'${name}'`
  return [...sourceTextByFile].flatMap(([file, text]) => {
    if (!text.includes(literal)) return []
    // A limit has an effect, but a config does not have one just because it is checked against its limit.
    if (file === 'server/config/group-rules.ts') return /\.(min|max)\.|assignor/.test(name) ? [file] : []
    if (!SETTINGS_FILES.has(file)) return [file]
    const escapedLiteral = literal.replaceAll('.', '\\.')
    const [, field] = new RegExp(`(\\w+):\\s[^,{}']*${escapedLiteral}`).exec(text) ?? []
    return field === undefined || usedIdentifiers.has(field) ? [file] : []
  })
}

const nonBrokerConfigs: readonly ConfigDefinition[] = [
  ...topicConfigs.values(),
  ...groupConfigs.values(),
  ...clientMetricsConfigs.values(),
]

/** Broker configs that provide the default for a topic config or group config that the broker reads. */
const brokerSynonymNames = new Set(
  nonBrokerConfigs
    .filter(({ name }) => findFilesReadingConfig(name).length > 0)
    .flatMap(({ synonyms }) => synonyms.map((synonym) => synonym.name)),
)

describe('every config', () => {
  const allConfigs = [...nonBrokerConfigs, ...brokerConfigs.values()]
  const isRead = ({ name }: ConfigDefinition) =>
    findFilesReadingConfig(name).length > 0 || brokerSynonymNames.has(name)

  it('is read by the broker, or is marked as having no effect', () => {
    const unusedConfigs = allConfigs.filter((config) => config.hasEffect && !isRead(config))
    expect(unusedConfigs.map(({ name }) => name)).toEqual([])
  })

  it('is not marked as having no effect if the broker reads it', () => {
    const usedConfigs = allConfigs.filter((config) => !config.hasEffect && isRead(config))
    expect(usedConfigs.map(({ name }) => `${name}: ${findFilesReadingConfig(name).join(', ')}`)).toEqual([])
  })

  it('in `CONFIGS_WITHOUT_EFFECT` exists and is documented as having no effect', () => {
    const configsByName = new Map(allConfigs.map((config) => [config.name, config]))
    for (const name of CONFIGS_WITHOUT_EFFECT)
      expect(configsByName.get(name)?.documentation, name).toMatch(/Has no effect in this cluster\.$/)
  })
})
