import { array, clampedInt64, int8, int32, message, uuid } from '../../schema-dsl.ts'

/** Changes the registration of a broker. Fields that have their default value leave the registration unchanged. */
export const brokerRegistrationChangeRecord = message({
  name: 'BrokerRegistrationChangeRecord',
  doc: 'Changes the registration of a broker. Fields that have their default value leave the registration unchanged.',
  versions: '0-3',
  flexible: '0+',
  recordType: 17,
  notes: {
    1: 'Adds controlled shutdown (KIP-841).',
    2: 'Adds log directories (KIP-858).',
    3: 'Adds cordoned log directories (KIP-1066).',
  },
  fields: {
    brokerId: int32('0+', 'The broker id.'),
    brokerEpoch: clampedInt64('0+', 'The broker epoch.'),
    fenced: int8('0+', '1 if the broker is fenced, -1 if it is unfenced, 0 for no change.', {
      tag: 0,
      default: 0,
    }),
    inControlledShutdown: int8('1+', '1 if the broker starts a controlled shutdown, 0 for no change.', {
      tag: 1,
      default: 0,
    }),
    logDirs: array(uuid(), '2+', 'Ids of the log directories, or an empty list for no change.', { tag: 2 }),
    cordonedLogDirs: array(uuid(), '3+', 'Ids of the cordoned log directories, or null for no change.', {
      tag: 3,
      nullable: '3+',
      default: null,
    }),
  },
})
