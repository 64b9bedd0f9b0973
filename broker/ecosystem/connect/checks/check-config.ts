/** Checks a config without a worker: for what it does on Java, and for settings that fail to hide data. */
import { assert } from '../../../base/index.ts'
import { isSecretSetting } from '../../../data/index.ts'
import { BUILT_IN_PLUGINS } from '../catalog.ts'
import { withCloudFormat } from '../connectors/datagen/cloud-formats.ts'
import { isNamed } from '../find-plugin.ts'
import { type Config, withPrefix } from '../settings.ts'
import { listPluginUses } from '../tasks/pipeline.ts'
import type { ConfigStep, ConfigView, Remark } from './config-view.ts'
import { findIdleHiding, findMasksOnEvents } from './idle-hiding.ts'
import { JAVA_DIFFERENCES, type JavaDifference } from './java-differences.ts'

/** A fix can bring another one about, as a converter that is then named. */
const MAX_FIX_COUNT = 1_000

/** A remark with its source. `draft` is a warning that a running task gives in its own words. */
export interface ConfigRemark extends Remark {
  readonly id: string
  readonly level: JavaDifference['level'] | 'draft'
  readonly isAboutJava: boolean
}

/** `workerConverters` come from `listWorkerConverters`. */
export function checkConfig(config: Config, workerConverters: Config = {}): ConfigRemark[] {
  const view = toView(config, workerConverters)
  const hiding = { id: 'idleHiding', isAboutJava: false }
  return [
    ...findIdleHiding(view).map((remark) => ({ ...remark, ...hiding, level: 'warning' as const })),
    ...findMasksOnEvents(view).map((remark) => ({ ...remark, ...hiding, level: 'draft' as const })),
    ...Object.entries<JavaDifference>(JAVA_DIFFERENCES).flatMap(
      ([id, { level, find }]) =>
        find?.(view).map((remark) => ({ ...remark, id, level, isAboutJava: true })) ?? [],
    ),
  ]
}

/** Returns the config that means the same in Loupe and on Java, the remarks that it fixes, and those that remain. */
export function toPortableConfig(
  config: Config,
  workerConverters: Config = {},
  isWanted: (remark: ConfigRemark) => boolean = () => true,
): { config: Config; fixed: ConfigRemark[]; remaining: ConfigRemark[] } {
  const fixed: ConfigRemark[] = []
  for (let current = withCloudFormat(config); ;) {
    const remaining = checkConfig(current, workerConverters)
    const next = remaining.find(
      (remark) => remark.isAboutJava && remark.fix !== undefined && isWanted(remark),
    )
    if (next?.fix === undefined || fixed.length === MAX_FIX_COUNT)
      return { config: current, fixed, remaining }
    assert(
      !fixed.some(({ id, setting }) => id === next.id && setting === next.setting),
      'a fix removes its remark',
    )
    const { fix } = next
    current = Object.fromEntries(Object.entries({ ...current, ...fix }).filter(([name]) => fix[name] !== ''))
    fixed.push(next)
  }
}

/** Returns the default converters in the properties of a worker, without their passwords. */
export function listWorkerConverters(properties: Config = {}): Config {
  return Object.fromEntries(
    Object.entries(properties).filter(
      ([name, value]) =>
        /^(key|value|header)\.converter/.test(name) && !isSecretSetting(name) && !value.includes('@'),
    ),
  )
}

/** Returns a config with its plugins. */
export function toView(rawConfig: Config, workerConverters: Config): ConfigView {
  const config: Config = Object.fromEntries(
    Object.entries(rawConfig).flatMap(([name, value]) => (value.trim() === '' ? [] : [[name, value.trim()]])),
  )
  const toStep = (setting: string, prefix: string, types: readonly string[]): ConfigStep => {
    const className = config[setting] ?? ''
    const [plugin, other] = BUILT_IN_PLUGINS.filter(
      (each) => types.includes(each.type) && isNamed(each, className),
    )
    const shortName = (plugin?.name ?? className).split('.').at(-1) ?? ''
    return {
      setting,
      prefix,
      plugin: other === undefined ? plugin : undefined,
      shortName,
      own: withPrefix(config, prefix),
    }
  }
  const connector = toStep('connector.class', '', ['source', 'sink'])
  const uses = new Map(listPluginUses(config).map((use) => [use.prefix, use]))
  const steps = [...uses.values()].map(({ setting, prefix, type }) => toStep(setting, prefix, [type]))
  return {
    config,
    connector,
    steps: [connector, ...steps],
    workerConverters: { ...workerConverters, ...listWorkerConverters(withCloudFormat(config)) },
  }
}
