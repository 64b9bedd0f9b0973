/** What a change of the dynamic configs of a topic, a broker or a group does, whichever tool asks for it. */
import type { ConfigChange, ConfigResource } from '#broker/client'
import { topicConfigs } from '#broker/server'
import { type Answer, UNKNOWN } from '../shell/shell.ts'
import { type Action, runStep } from './command.ts'
import { nameResource, type SetupTopic } from './step.ts'

/** A change of these can make a broker delete records. */
const RETENTION_CONFIG = /retention|cleanup\.policy|compaction|remote\./
/** Topic configs of Confluent Platform, of Redpanda, and of Kafka before 4.0. */
const FOREIGN_CONFIG =
  /^((confluent|redpanda)\.|message\.(format\.version|timestamp\.difference\.max\.ms|downconversion\.enable)$|write\.caching$|(initial\.)?retention\.local\.target\.|flush\.bytes$)/

/** `deletedNames` return to their defaults. */
export function alterConfigs(
  action: Action,
  resource: ConfigResource,
  { pairs, deletedNames }: { readonly pairs: readonly string[]; readonly deletedNames: readonly string[] },
): Answer {
  const { setup, report, dataDoubt } = action
  const thing = nameResource(resource)
  const allChanges: ConfigChange[] = [
    ...[...toConfigs(pairs)].map(([name, value]) => ({ name, operation: 'set' as const, value })),
    ...deletedNames
      .filter((name) => !name.includes(UNKNOWN))
      .map((name) => ({ name, operation: 'delete' as const, value: null })),
  ]
  const reachesStoredRecords =
    resource.type === 'topic'
      ? !setup.creators.has(resource.name)
      : resource.type === 'broker' && setup.topics.keys().some((name) => !setup.creators.has(name))
  const topic = resource.type === 'topic' ? setup.topics.get(resource.name) : undefined
  const changes = withoutForeignConfigs(action, allChanges, ({ name }) => name).filter((change) => {
    const { name } = change
    if (dataDoubt === null || !reachesStoredRecords || !canDeleteRecords(change, topic)) return true
    report.doubts.others.set(`${name} of ${thing} (not applied, because it can delete records)`, dataDoubt)
    return false
  })
  return changes.length === 0 ? {} : runStep(action, thing, { kind: 'alter-configs', resource, changes })
}

/** Leaves out the configs that only the file's own broker knows, so that the command succeeds as it does in Docker. */
export function withoutForeignConfigs<Item>(
  { report }: Action,
  items: readonly Item[],
  nameOf: (item: Item) => string,
): Item[] {
  return items.filter((item) => {
    const name = nameOf(item)
    if (topicConfigs.has(name) || !FOREIGN_CONFIG.test(name)) return true
    report.sentences.add(`The config ${name}, which Loupe does not have.`)
    return false
  })
}

/** A config with an unknown value is left out. Its resource is in doubt. */
export function toConfigs(pairs: readonly string[]): Map<string, string> {
  return new Map(
    pairs
      .filter((pair) => !pair.includes(UNKNOWN))
      .map((pair) => {
        const [name = '', value = ''] = pair.split(/[=:](.*)/s)
        return [name.trim(), value.trim()]
      }),
  )
}

/** `topic` is undefined for the config of a broker. */
function canDeleteRecords({ name, value }: ConfigChange, topic: SetupTopic | undefined): boolean {
  if (!RETENTION_CONFIG.test(name)) return false
  const current = topic?.configs.get(name) ?? topic?.inheritedConfigs?.get(name)?.value
  if (value === null) return topic?.configs.has(name) ?? true
  if (!/retention\.(ms|bytes)$/.test(name)) return value !== current
  return value !== '-1' && !(Number(current) >= 0 && Number(value) >= Number(current))
}
