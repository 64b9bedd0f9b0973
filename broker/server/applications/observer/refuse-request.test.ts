import { expect, it } from 'vitest'
import { FAULT_APIS } from '../../../model/applications/fault-apis.ts'
import { KafkaError } from '../../../protocol/kafka-error.ts'
import { Reader, ZERO_UUID } from '../../../protocol/reader.ts'
import { Writer } from '../../../protocol/writer.ts'
import type { RequestContext } from '../../handlers/handler.ts'
import type { BrokerServices } from '../../handlers/services.ts'
import { brokerHandlerTable } from '../../handlers/table.ts'
import { refuseRequest } from './refuse-request.ts'

/** Has the fields that any refusal reads. */
const REQUEST = {
  memberId: '',
  members: [],
  topicNames: [],
  coordinatorKeys: ['g'],
  groups: [{ groupId: 'g' }],
  v3AndBelowTopics: [],
  topics: [{ name: 'a', topicId: ZERO_UUID, partitions: [{ partitionIndex: 0 }], partitionIndexes: [0] }],
}
const HANDLERS = [...brokerHandlerTable.values()].filter(
  ({ api: { name } }) => FAULT_APIS.get(name)?.errors.length && name !== 'Produce' && name !== 'Fetch',
)

it.each(HANDLERS)('refuses every version of $api.name without touching the broker', (handler) => {
  const error = new KafkaError('NOT_COORDINATOR')
  for (let version = handler.versions.min; version <= handler.versions.max; version += 1) {
    const context = { version } as RequestContext<BrokerServices> // using a service would throw
    const request = { ...REQUEST, v3AndBelowTopics: version <= 3 ? [{ name: 'a', partitions: [0] }] : [] }
    const writer = new Writer()
    handler.api.response.encode(writer, refuseRequest(handler, error, { request, context }), version)
    expect(JSON.stringify(handler.api.response.decode(new Reader(writer.toBuffer()), version))).toContain(
      `rrorCode":${error.code}`,
    )
  }
})
