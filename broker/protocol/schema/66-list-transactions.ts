import { api, array, clampedInt64, int64, string, struct } from './schema-dsl.ts'
import { errorCode, throttleTimeMs } from './shared-fields.ts'

export const listTransactions = api({
  key: 66,
  name: 'ListTransactions',
  doc: 'Lists the transactions that this broker coordinates.',
  versions: '0-2',
  flexible: '0+',
  notes: {
    1: 'Adds a filter for the duration (KIP-994).',
    2: 'Adds a filter for transactional ids (KIP-1152).',
  },
  errors: ['COORDINATOR_LOAD_IN_PROGRESS', 'COORDINATOR_NOT_AVAILABLE', 'INVALID_REGULAR_EXPRESSION'],
  request: {
    stateFilters: array(string(), '0+', 'The requested states, or an empty list for all states.'),
    producerIdFilters: array(
      clampedInt64(),
      '0+',
      'The requested producer ids, or an empty list for all producers.',
    ),
    durationFilter: clampedInt64(
      '1+',
      'Selects only transactions that have been open for longer than this time, in ms. A value of -1 disables the filter.',
      { default: -1 },
    ),
    transactionalIdPattern: string(
      '2+',
      'Regular expression for transactional ids, or null for all transactional ids.',
      {
        nullable: '2+',
        default: null,
      },
    ),
  },
  response: {
    throttleTimeMs: throttleTimeMs('0+'),
    errorCode: errorCode('0+', 'the request'),
    unknownStateFilters: array(string(), '0+', 'States in the filter that the broker does not recognize.'),
    transactionStates: array(
      struct({
        transactionalId: string('0+', 'The transactional id.'),
        producerId: int64('0+', 'The producer id.'),
        transactionState: string('0+', 'State of the transaction.'),
      }),
      '0+',
      'The transactions.',
    ),
  },
})
