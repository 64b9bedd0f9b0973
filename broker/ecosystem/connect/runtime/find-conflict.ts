/** Finds what two connectors cannot share without taking or overwriting each other's records. */
import { type Config, splitList } from '../settings.ts'

interface Claim {
  readonly setting: string
  readonly resource: string
}

/** Returns the setting to change, and why. */
export function findConflict(
  config: Config,
  others: readonly Config[],
): { setting: string; message: string } | null {
  const claims = listClaims(config)
  for (const other of others.filter(({ name }) => name !== config['name'])) {
    const taken = new Set(listClaims(other).map(({ resource }) => resource))
    const claim = claims.find(({ resource }) => taken.has(resource))
    if (claim !== undefined)
      return {
        setting: claim.setting,
        message: `The connector ${other['name']} already uses ${claim.resource}, so this one needs another ${claim.setting}.`,
      }
  }
  return null
}

function listClaims(config: Config): Claim[] {
  const text = (name: string, fallback = '') => config[name]?.trim() ?? fallback
  const className = text('connector.class')
  const server = (port: string) =>
    `${text('database.hostname').toLowerCase().replace('127.0.0.1', 'localhost')}:${text('database.port', port)}`
  if (text('snapshot.mode') === 'initial_only') return []
  if (/Postgres(Connector)?$/.test(className))
    return [
      {
        setting: 'slot.name',
        resource: `the replication slot ${text('slot.name', 'debezium')} of ${server('5432')}`,
      },
    ]
  if (/(MySql|MariaDb)(Connector)?$/.test(className) && text('database.server.id') !== '')
    return [
      {
        setting: 'database.server.id',
        resource: `the replica id ${text('database.server.id')} at ${server('3306')}`,
      },
    ]
  const group = text('consumer.override.group.id', `connect-${text('name')}`)
  const place = [
    text('store.url').replace(/^.*[/@](?=.)/m, ''),
    text('s3.bucket.name'),
    text('folder'),
    text('topics.dir', 'topics'),
  ]
    .filter(Boolean)
    .join('/')
  const format = text('format.class', 'Json').replace(/(?<!.).*\.|Format$/g, '')
  // A transform or a partitioner can give the files other names.
  const hasKnownFiles =
    /(S3|Folder)Sink/.test(className) &&
    text('transforms') === '' &&
    text('partitioner.class', 'Default').includes('Default')
  return splitList(config['topics']).flatMap((topic) => [
    { setting: 'consumer.override.group.id', resource: `the group ${group} for ${topic}` },
    ...(hasKnownFiles
      ? [{ setting: 'topics.dir', resource: `the ${format} files in ${place}/${topic}` }]
      : []),
  ])
}
