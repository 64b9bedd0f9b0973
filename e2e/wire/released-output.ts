/** Prepares the files for the commands of `JSON_FIELDS`, and reads the fields of their output. */
import fs from 'node:fs'
import path from 'node:path'
import { isObject } from '#broker/base/objects'

const FILES = {
  'order.avsc': '{"type":"record","name":"Order","fields":[{"name":"id","type":"long"}]}',
  'beat.json':
    '{"name":"beat","config":{"connector.class":"FileStreamSinkConnector","topics":"orders","file":"out.txt"}}',
  'password.txt': 'a long password\n',
  'topics.yaml':
    'apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\nmetadata: { name: planned }\nspec: { partitions: 1, replicas: 1 }\n',
}

/** The connector fails a moment after its start, because its records are not JSON. Wait for that before this command. */
export const DESCRIBE_FAILURE = 'connectors describe beat'

export function writeInputFiles(folder: string): void {
  for (const [name, text] of Object.entries(FILES)) fs.writeFileSync(path.join(folder, name), text)
}

/** Returns the paths in a JSON document or in JSON lines, such as `partitions[].leader`. */
export function listFields(output: string): string[] {
  return [
    ...new Set(
      output
        .trim()
        .split(/(?<=[}\]])\n(?=[{[])/)
        .flatMap((text) => pathsOf(JSON.parse(text), '')),
    ),
  ]
}

function pathsOf(value: unknown, prefix: string): string[] {
  if (Array.isArray(value)) return value.flatMap((item) => pathsOf(item, `${prefix}[]`))
  if (!isObject(value)) return []
  return Object.entries(value).flatMap(([name, item]) => {
    const field = prefix === '' ? name : `${prefix}.${name}`
    return [field, ...pathsOf(item, field)]
  })
}
