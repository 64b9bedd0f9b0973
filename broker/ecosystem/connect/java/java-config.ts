/** Prepares and checks the config of a Java connector. */
import { z } from 'zod'
import { describeError } from '../../../base/index.ts'
import { ConnectError } from '../../../data/serde/index.ts'
import { BUILT_IN_PLUGINS } from '../catalog.ts'
import { RUNTIME_SETTING } from '../common-settings.ts'
import { REGISTRY_CONVERTERS } from '../converters/registry/registry-converters.ts'
import { ConfigError } from '../errors.ts'
import { isNamed } from '../find-plugin.ts'
import { type CheckedSetting, resolveConfig } from '../runtime/validate-config.ts'
import { type Config, checkSetting } from '../settings.ts'
import { listPluginUses } from '../tasks/pipeline.ts'
import { type WorkerOptions } from '../worker-options.ts'
import { type JavaWorker } from './java-worker.ts'

const Validation = z.object({
  configs: z.array(
    z.object({
      definition: z
        .object({
          name: z.string(),
          type: z
            .enum(['STRING', 'PASSWORD', 'CLASS', 'LIST', 'BOOLEAN', 'INT', 'LONG', 'DOUBLE'])
            .catch('INT'),
          required: z.boolean(),
          default_value: z.string().nullable(),
          importance: z.enum(['HIGH', 'MEDIUM', 'LOW']),
          documentation: z.string().catch(''),
          display_name: z.string().catch(''),
          group: z.string().nullable(),
        })
        .nullable(),
      value: z
        .object({
          name: z.string(),
          recommended_values: z.array(z.string()).catch([]),
          errors: z.array(z.string().catch('The value is invalid.')),
        })
        .nullable(),
    }),
  ),
})

/** Resolves references and short class names, and adds the defaults of the built-in runtime. @throws ConfigError. */
export function toJavaConfig(java: JavaWorker, rawConfig: Config, options: WorkerOptions): Config {
  const { name, type } = java.catalog.requireClass(rawConfig['connector.class'])
  const { problem, definitions = [] } = java.catalog.readFindings(name)
  if (problem !== undefined) throw new ConfigError('connector.class', problem)
  // They could send the login of the worker to another server.
  const access = Object.keys(rawConfig).find((setting) =>
    /^\w+\.override\.(bootstrap|security|sasl|ssl|config\.providers)\b/.test(setting),
  )
  if (access !== undefined)
    throw new ConfigError(access, `A connector uses the login of the worker, so it cannot set ${access}.`)
  const { config, secrets } = resolveConfig(rawConfig, options)
  java.addSecrets([
    ...secrets,
    ...definitions.flatMap((each) => (each.type === 'PASSWORD' && config[each.name]) || []),
  ])
  const result: Record<string, string> = {
    ...(type === 'sink'
      ? { 'errors.deadletterqueue.topic.replication.factor': '-1' }
      : { 'topic.creation.default.partitions': '-1', 'topic.creation.default.replication.factor': '-1' }),
    ...config,
    'connector.class': name,
    // The log is the only place where Java reports a skipped record.
    'errors.log.enable': 'true',
  }
  for (const use of listPluginUses(config)) {
    const plugin = BUILT_IN_PLUGINS.find(
      (each) => each.type === use.type && isNamed(each, config[use.setting] ?? ''),
    )
    if (plugin === undefined) continue
    if (
      plugin.type === 'converter' &&
      REGISTRY_CONVERTERS.includes(plugin) &&
      java.catalog.findClass(plugin.name) === undefined
    ) {
      for (const definition of plugin.config) {
        const text = checkSetting(definition, config[use.prefix + definition.name])
        if (text !== null) throw new ConfigError(use.prefix + definition.name, `${use.setting}: ${text}`)
      }
      java.addSecrets(
        plugin.config.flatMap((each) => (each.type === 'PASSWORD' && config[use.prefix + each.name]) || []),
      )
      result[use.setting] = plugin.name
      continue
    }
    if (!plugin.name.startsWith('org.apache.kafka.') && java.catalog.findClass(plugin.name) === undefined)
      throw new ConfigError(
        use.setting,
        `A Java connector needs ${plugin.name} as a Java plugin too. Add it, or change ${use.setting}.`,
      )
    result[use.setting] = plugin.name
    if (options.schemaRegistry && plugin.config.some((each) => each.name === 'schema.registry.url'))
      result[`${use.prefix}schema.registry.url`] ??= options.schemaRegistry.url
  }
  return result
}

/** Replaces the errors about steps that are Java plugins, which a built-in connector cannot run. */
export function explainJavaSteps(
  { catalog }: JavaWorker,
  config: Config,
  results: readonly CheckedSetting[],
): void {
  const className = config['connector.class'] ?? ''
  const original = BUILT_IN_PLUGINS.find((plugin) => isNamed(plugin, className))?.name ?? className
  const hasOriginal = original.startsWith('io.')
  const useJava = catalog.findClass(original)
    ? 'Set loupe.runtime=java to run the original of this connector there'
    : `Add the original of this connector (${original}) as a Java plugin too, and set loupe.runtime=java`
  for (const { setting } of listPluginUses(config)) {
    const step = catalog.findClass(config[setting])
    const { errors = [], unsupported } = results.find(({ definition }) => definition.name === setting) ?? {}
    if (step === undefined || unsupported === undefined) continue
    errors[0] = `${step.name} is a Java plugin, which only connectors on the Java worker can use. ${
      hasOriginal || catalog.findClass(original) ? `${useJava}. Or write` : 'For this connector, write'
    } the step as a JavaScript plugin: see the guide "Write a Connect plugin".`
  }
}

/** Asks the plugin itself, which can log in to its server. @throws ConnectError. */
export async function validateInJava(
  java: JavaWorker,
  rawConfig: Config,
  options: WorkerOptions,
): Promise<CheckedSetting[]> {
  const { name } = java.catalog.requireClass(rawConfig['connector.class'])
  const path = `connector-plugins/${encodeURIComponent(name)}/config/validate`
  const { configs } = await java
    .use(async ({ rest }) =>
      rest.request(Validation, { method: 'PUT', path, body: toJavaConfig(java, rawConfig, options) }),
    )
    .catch((cause: unknown) => Promise.reject(new ConnectError(java.hide(describeError(cause)))))
  const results = configs.map(
    ({ definition, value }): CheckedSetting => ({
      definition:
        definition === null
          ? { name: value?.name ?? '', doc: '' }
          : {
              name: definition.name,
              type: definition.type,
              required: definition.required,
              importance: definition.importance,
              doc: definition.documentation,
              label: definition.display_name,
              choices: value?.recommended_values,
              ...(definition.group === null ? {} : { group: definition.group }),
              ...(definition.default_value === null ? {} : { default: definition.default_value }),
            },
      errors: value?.errors.map((text) => java.hide(text)) ?? [],
      warnings: [],
    }),
  )
  return [...results, { definition: { ...RUNTIME_SETTING, group: 'Common' }, errors: [], warnings: [] }]
}
