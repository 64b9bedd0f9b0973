/** What the editor needs without a cluster: completions, which are derived from the formats, and the mistakes of a file. */

import { z } from 'zod'
import { findNearestName } from '#broker/data'
import { topicConfigs } from '#broker/server'
import { approximate } from '#contract/caveat'
import type { Completions, ConfigPlan } from '#contract/kafka/config-files'
import { KafkaMirrorMaker2 } from './mirror-resource.ts'
import { ConfigFiles } from './read-files.ts'
import {
  KafkaConnector,
  KafkaTopic,
  KafkaUser,
  LOUPE_VERSION,
  Role,
  Schema,
  STRIMZI_VERSIONS,
  StreamingSql,
} from './resource-kinds.ts'

const FORMATS = { KafkaTopic, KafkaUser, KafkaConnector, KafkaMirrorMaker2, Schema, Role, StreamingSql }

export function listCompletions(): Completions {
  const toEntries = (labels: readonly unknown[], isField: boolean) =>
    labels.map((label) => ({ label: String(label), detail: '', isField }))
  const completions: Completions = {
    '': toEntries(['apiVersion', 'kind', 'metadata', 'spec'], true),
    '/apiVersion': toEntries([...STRIMZI_VERSIONS, LOUPE_VERSION], false),
    '/kind': toEntries(Object.keys(FORMATS), false),
    '/metadata': toEntries(['name'], true),
  }
  const visit = (place: string, schema: z.core.JSONSchema.JSONSchema['items']): void => {
    if (typeof schema !== 'object' || Array.isArray(schema)) return
    if (schema.items !== undefined) return visit(place, schema.items)
    // A field that accepts anything is one that Loupe ignores.
    const properties = Object.entries(schema.properties ?? {}).filter(
      ([, each]) => Object.keys(each).length > 0,
    )
    completions[place] =
      schema.enum === undefined
        ? toEntries(
            properties.map(([name]) => name),
            true,
          )
        : toEntries(schema.enum, false)
    for (const [name, each] of properties) visit(`${place}/${name}`, each)
  }
  for (const [kind, format] of Object.entries(FORMATS))
    visit(`${kind}/spec`, z.toJSONSchema(format.shape.spec, { io: 'input' }))
  completions['KafkaTopic/spec/config'] = [...topicConfigs.values()].map((each) => ({
    label: each.name,
    detail: each.default ?? '',
    isField: true,
  }))
  return completions
}

/** An unknown topic config is only a warning, because vendors add configs. */
export function checkFile(file: {
  readonly name: string
  readonly text: string
}): Pick<ConfigPlan, 'problems' | 'caveats'> {
  const files = new ConfigFiles([file])
  const warnings = [...files.state.topic].flatMap(([topic, { configs }]) =>
    Object.keys(configs)
      .filter((name) => !topicConfigs.has(name))
      .map((name) => {
        const nearestName = findNearestName(name, [...topicConfigs.keys()])
        return `${files.locate('topic', topic, ['config', name])}: Apache Kafka has no config ${name}.${nearestName === null ? '' : ` Did you mean ${nearestName}?`}`
      }),
  )
  return {
    problems: files.problems,
    caveats: [...files.warnings, ...warnings].map((text) => approximate('ignored', text)),
  }
}
