/**
 * The names that jmx_exporter gives to one series, depending on its version and its rules. Loupe reads all of them, and
 * its exported queries select all of them. The usual name is that of `broker/server/metrics/prometheus.ts`.
 */

/** Pairs of a part of the usual name, and of another name. Both have the same labels. */
const OTHER_PARTS = [
  // Before version 1.0, the unit precedes the field.
  ...['used', 'committed', 'max', 'init'].map(
    (field) => [`jvm_memory_${field}_bytes`, `jvm_memory_bytes_${field}`] as const,
  ),
  // Strimzi's rules.
  ['_raft_metrics_', '_raftmetrics_'],
  ['_broker_metadata_metrics_', '_brokermetadatametrics_'],
  ['_networkprocessoravgidlepercent', '_networkprocessoravgidle_percent'],
] as const

/** The example rules for KRaft put the listener and the processor into the name, so these series have no labels. */
const SOCKET_PREFIX = 'kafka_server_socket_server_metrics_'

/** Returns the usual name of a series. */
export function toUsualName(name: string): string {
  // From version 1.0 on, the name of every counter ends with `_total`.
  if (name.endsWith('_count_total')) return name.slice(0, -'_total'.length)
  const [, attribute] =
    /^kafka_server_socket_server_metrics_listener_\w+?_networkprocessor_\d+_(\w+)$/.exec(name) ?? []
  if (attribute !== undefined) return SOCKET_PREFIX + attribute
  const [usual = '', other = ''] = OTHER_PARTS.find(([, part]) => name.includes(part)) ?? []
  return name.replace(other, usual)
}

/** Returns a regular expression for all names of a series, or null if it has only its usual one. */
export function toNamePattern(name: string): string | null {
  if (name.startsWith(SOCKET_PREFIX))
    return `${SOCKET_PREFIX}(listener_.+_networkprocessor_[0-9]+_)?${name.slice(SOCKET_PREFIX.length)}`
  if (name.startsWith('kafka_') && name.endsWith('_count')) return `${name}|${name}_total`
  const pair = OTHER_PARTS.find(([part]) => name.includes(part))
  return pair === undefined ? null : `${name}|${name.replace(pair[0], pair[1])}`
}

/** True if one node can have several series that differ only in their names. */
export function hasLabelsInName(name: string): boolean {
  return name.startsWith(SOCKET_PREFIX)
}
