/** The rules between the configs of a group and those of the broker. Source: Kafka's GroupConfig. */
import { findDuplicates } from '../../base/index.ts'
import { listItems } from './definition.ts'
import {
  type BrokerConfigSources,
  type ConfigValues,
  resolveBrokerConfig,
  resolveGroupConfig,
} from './resolve.ts'

/** A group config, and the broker configs with its lowest and its highest value. */
const BOUNDS: readonly (readonly [name: string, min: string | null, max: string | null])[] = [
  [
    'consumer.assignment.interval.ms',
    'group.consumer.min.assignment.interval.ms',
    'group.consumer.max.assignment.interval.ms',
  ],
  [
    'consumer.heartbeat.interval.ms',
    'group.consumer.min.heartbeat.interval.ms',
    'group.consumer.max.heartbeat.interval.ms',
  ],
  [
    'consumer.session.timeout.ms',
    'group.consumer.min.session.timeout.ms',
    'group.consumer.max.session.timeout.ms',
  ],
  [
    'share.assignment.interval.ms',
    'group.share.min.assignment.interval.ms',
    'group.share.max.assignment.interval.ms',
  ],
  [
    'share.heartbeat.interval.ms',
    'group.share.min.heartbeat.interval.ms',
    'group.share.max.heartbeat.interval.ms',
  ],
  ['share.session.timeout.ms', 'group.share.min.session.timeout.ms', 'group.share.max.session.timeout.ms'],
  [
    'share.delivery.count.limit',
    'group.share.min.delivery.count.limit',
    'group.share.max.delivery.count.limit',
  ],
  [
    'share.partition.max.record.locks',
    'group.share.min.partition.max.record.locks',
    'group.share.max.partition.max.record.locks',
  ],
  [
    'share.record.lock.duration.ms',
    'group.share.min.record.lock.duration.ms',
    'group.share.max.record.lock.duration.ms',
  ],
  [
    'streams.assignment.interval.ms',
    'group.streams.min.assignment.interval.ms',
    'group.streams.max.assignment.interval.ms',
  ],
  [
    'streams.heartbeat.interval.ms',
    'group.streams.min.heartbeat.interval.ms',
    'group.streams.max.heartbeat.interval.ms',
  ],
  [
    'streams.session.timeout.ms',
    'group.streams.min.session.timeout.ms',
    'group.streams.max.session.timeout.ms',
  ],
  ['streams.num.standby.replicas', null, 'group.streams.max.standby.replicas'],
  ['streams.num.warmup.replicas', null, 'group.streams.max.warmup.replicas'],
  ['streams.task.offset.interval.ms', 'group.streams.min.task.offset.interval.ms', null],
]

/** Yields a message for each rule that the overrides of a group break. */
export function* findGroupProblems(overrides: ConfigValues, sources: BrokerConfigSources): Generator<string> {
  const read = (name: string) => Number(resolveGroupConfig(name, overrides, sources))
  for (const [name, minName, maxName] of BOUNDS.filter(([boundedName]) => overrides.has(boundedName))) {
    const [min, max] = [minName, maxName].map((bound) => bound && resolveBrokerConfig(bound, sources))
    if (min && read(name) < Number(min))
      yield `${name} (${read(name)}) must be greater than or equal to ${minName} (${min})`
    if (max && read(name) > Number(max))
      yield `${name} (${read(name)}) must be less than or equal to ${maxName} (${max})`
  }
  for (const protocol of ['consumer', 'share', 'streams']) {
    const [timeout, interval] = [`${protocol}.session.timeout.ms`, `${protocol}.heartbeat.interval.ms`]
    if (read(timeout) <= read(interval))
      yield `${timeout} must be greater than ${interval}: ${read(timeout)} is not greater than ${read(interval)}`
  }
  const assignor = resolveGroupConfig('streams.assignor.name', overrides, sources)
  const assignors = resolveBrokerConfig('group.streams.assignors', sources) ?? ''
  if (!listItems(assignors).includes(assignor))
    yield `streams.assignor.name must be one of ${assignors}, not "${assignor}"`
  for (const tag of findDuplicates(listItems(overrides.get('streams.rack.aware.assignment.tags') ?? '')))
    yield `streams.rack.aware.assignment.tags contains ${tag} more than once`
}
