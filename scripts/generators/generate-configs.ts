import { brokerConfigs } from '../../broker/server/config/broker-configs.ts'
import { clientMetricsConfigs } from '../../broker/server/config/client-metrics-configs.ts'
import type { ConfigCatalogue, ConfigDefinition } from '../../broker/server/config/definition.ts'
import { groupConfigs } from '../../broker/server/config/group-configs.ts'
import { topicConfigs } from '../../broker/server/config/topic-configs.ts'
import { START_ONLY_NOTE } from '../../broker/server/config/without-effect.ts'
import type { GeneratorOutput } from './generate-files.ts'

/** Generates docs/reference/configs.md from the definitions in broker/server/config. */

/** The entry point that `scripts/generate.ts` calls. */
export function generateConfigs(): GeneratorOutput {
  return { files: [{ path: 'docs/reference/configs.md', text: generateConfigReference() }], ownedFolders: [] }
}

/** Returns the text of `docs/reference/configs.md`. It names every config, and describes only those that differ from Kafka's. */
export function generateConfigReference(): string {
  return `${[
    '<!-- Generated from broker/server/config by scripts/generators/generate-configs.ts; do not edit. -->\n# Configs',
    'The built-in cluster accepts every config of Apache Kafka 4.4, with the same type, default and range unless this page says otherwise. ' +
      '[Kafka’s documentation](https://kafka.apache.org/documentation/#configuration) describes them. ' +
      'The app also shows the description of each config, and DescribeConfigs returns it.',
    'DescribeConfigs returns internal configs, and broker configs that Kafka does not define, only if they are set.',
    ...renderSection('Topics', topicConfigs),
    ...renderSection('Groups', groupConfigs),
    ...renderSection('Client metrics', clientMetricsConfigs),
    ...renderSection('Brokers', brokerConfigs),
  ].join('\n\n')}\n`
}

function renderSection(title: string, catalogue: ConfigCatalogue): string[] {
  const {
    different = [],
    supported = [],
    startOnly = [],
    withoutEffect = [],
  } = Object.groupBy(catalogue.values(), classify)
  const table = [
    '| Differs from Kafka | Default | Description |',
    '|---|---|---|',
    ...different.map(renderRow),
  ]
  return [
    `## ${title}`,
    ...(different.length === 0 ? [] : [table.join('\n')]),
    ...renderNames('Supported', supported),
    ...renderNames('Supported, but read only when the broker starts', startOnly),
    ...renderNames('Accepted, but without effect', withoutEffect),
  ]
}

function classify({ hasEffect, isLoupeOnly, documentation }: ConfigDefinition) {
  if (!hasEffect) return 'withoutEffect'
  // A description names a product only to explain a difference.
  if (isLoupeOnly || /Loupe|Kafka/.test(documentation)) return 'different'
  return documentation.endsWith(START_ONLY_NOTE) ? 'startOnly' : 'supported'
}

function renderNames(label: string, definitions: readonly ConfigDefinition[]): string[] {
  if (definitions.length === 0) return []
  return [`**${label}:** ${definitions.map(({ name }) => `\`${name}\``).join(', ')}.`]
}

function renderRow({
  name,
  type,
  default: defaultValue,
  documentation,
  allowedValues,
}: ConfigDefinition): string {
  const cells = [
    `\`${name}\``,
    defaultValue ? `\`${defaultValue}\`` : '',
    type === 'BOOLEAN' || allowedValues === null
      ? documentation
      : `${documentation} The value is ${allowedValues}.`,
  ]
  return `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`
}
