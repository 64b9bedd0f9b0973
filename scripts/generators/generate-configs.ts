import { brokerConfigs } from '../../broker/config/broker-configs.ts'
import { clientMetricsConfigs } from '../../broker/config/client-metrics-configs.ts'
import type { ConfigCatalogue, ConfigDefinition } from '../../broker/config/definition.ts'
import { groupConfigs } from '../../broker/config/group-configs.ts'
import { topicConfigs } from '../../broker/config/topic-configs.ts'
import type { GeneratorOutput } from './generate-files.ts'

/** Generates docs/reference/configs.md from the definitions in broker/config. */

/** The entry point that `scripts/generate.ts` calls. */
export function generateConfigs(): GeneratorOutput {
  return { files: [{ path: 'docs/reference/configs.md', text: generateConfigReference() }], ownedFolders: [] }
}

/** Returns the text of `docs/reference/configs.md`. */
export function generateConfigReference(): string {
  return [
    '<!-- Generated from broker/config by scripts/generators/generate-configs.ts; do not edit. -->',
    '# Configs',
    '',
    'Every config of Apache Kafka 4.4, and those that only Loupe has. DescribeConfigs returns internal configs, and broker configs',
    'that Kafka does not define, only if they are set. The column "changeable" shows when a value can change: `cluster-wide` means',
    'at run time, for one or all brokers; `per-broker` means at run time, for one broker; `read-only` means only when a',
    'broker starts.',
    '',
    ...renderSection('Topics', topicConfigs),
    ...renderSection('Groups', groupConfigs),
    ...renderSection('Client metrics', clientMetricsConfigs),
    ...renderSection('Brokers', brokerConfigs),
  ].join('\n')
}

function renderSection(title: string, catalogue: ConfigCatalogue): string[] {
  return [
    `## ${title}`,
    '',
    '| name | type | default | allowed | changeable | since | meaning |',
    '|---|---|---|---|---|---|---|',
    ...[...catalogue.values()].map(renderRow),
    '',
  ]
}

function renderRow(definition: ConfigDefinition): string {
  const synonyms = definition.synonyms.map((synonym) => `\`${synonym.name}\``).join(', ')
  const cells = [
    `\`${definition.name}\``,
    definition.type,
    defaultText(definition.default),
    definition.allowedValues ?? '',
    definition.updateMode,
    definition.firstRelease ?? '',
    synonyms === '' ? definition.documentation : `${definition.documentation} Broker default: ${synonyms}.`,
  ]
  return `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`
}

function defaultText(value: string | null): string {
  if (value === null) return ''
  return value === '' ? '(empty)' : `\`${value}\``
}
