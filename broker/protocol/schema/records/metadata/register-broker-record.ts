import { features, listeners } from '../../registration-fields.ts'
import { array, bool, clampedInt64, int32, message, string, uuid } from '../../schema-dsl.ts'

/** A broker was registered. */
export const registerBrokerRecord = message({
  name: 'RegisterBrokerRecord',
  doc: 'A broker was registered.',
  versions: '0-4',
  flexible: '0+',
  recordType: 0,
  notes: {
    1: 'Adds controlled shutdown.',
    2: 'Supports the migration from ZooKeeper.',
    3: 'Adds log directories (KIP-858).',
    4: 'Adds cordoned log directories (KIP-1066).',
  },
  fields: {
    brokerId: int32('0+', 'The broker id.'),
    isMigratingZkBroker: bool('2+', 'Whether the broker is migrating from ZooKeeper. Always false.', {
      default: false,
    }),
    incarnationId: uuid('0+', 'Random id that the broker generates at each start.'),
    brokerEpoch: clampedInt64('0+', 'The broker epoch, which is the offset of this record.'),
    endPoints: listeners,
    features,
    rack: string('0+', 'Rack of the broker, or null.', { nullable: '0+' }),
    fenced: bool('0+', 'Whether the broker is fenced.', { default: true }),
    inControlledShutdown: bool('1+', 'Whether the broker is in a controlled shutdown.', { default: false }),
    logDirs: array(uuid(), '3+', 'Ids of the log directories.', { tag: 0 }),
    cordonedLogDirs: array(
      uuid(),
      '4+',
      'Ids of the cordoned log directories, or null before the broker reports them.',
      { tag: 1, nullable: '4+', default: null },
    ),
  },
})
