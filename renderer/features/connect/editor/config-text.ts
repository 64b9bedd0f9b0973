/** Converts between a config and the JSON text in the editor. */

import { stringify } from 'yaml'
import { parseJsonNode } from '#broker/data'
import type { ConnectorConfig } from '#contract/kafka/connect'
import { formatShellCommand } from '#logic/shell/shell-command'

export function formatConfig(config: ConnectorConfig): string {
  return JSON.stringify(config, null, 2)
}

/** Numbers keep their digits. Returns a message if the text is not a flat JSON object. */
export function parseConfig(text: string): ConnectorConfig | string {
  try {
    const root = parseJsonNode(text)
    if (root.kind !== 'object') return 'The config must be a JSON object.'
    const nested = root.entries.find(({ value }) => value.kind === 'object' || value.kind === 'array')
    if (nested !== undefined) return `The value of ${nested.key} must be a string.`
    return Object.fromEntries(
      root.entries.flatMap(({ key, value }) =>
        value.kind === 'null'
          ? []
          : [[key, value.kind === 'string' ? value.value : text.slice(value.start, value.end)]],
      ),
    )
  } catch (error) {
    return error instanceof Error ? error.message : String(error)
  }
}

/** Returns the range of the name of a setting in the text, or null. */
export function findSetting(text: string, name: string): { start: number; end: number } | null {
  const key = JSON.stringify(name)
  const start = text.indexOf(`${key}:`)
  return start < 0 ? null : { start, end: start + key.length }
}

/** Returns the text of a file for a config from `connect.export`. */
export function formatExport(config: ConnectorConfig, format: 'json' | 'yaml' | 'sh'): string {
  const text =
    format === 'yaml' ? toResource(config) : JSON.stringify({ name: config['name'] ?? '', config }, null, 2)
  if (format !== 'sh') return text
  return formatShellCommand([
    'curl',
    'http://localhost:8083/connectors',
    '-H',
    'Content-Type: application/json',
    '-d',
    text,
  ])
}

function toResource({
  name = '',
  'connector.class': className,
  'tasks.max': tasks = '1',
  ...config
}: ConnectorConfig): string {
  const spec = { class: className, tasksMax: Number(tasks), config }
  return stringify(
    { apiVersion: 'kafka.strimzi.io/v1', kind: 'KafkaConnector', metadata: { name }, spec },
    { lineWidth: 0 },
  )
}
