import { expect, it } from 'vitest'
import { readPastedResources } from '../engines/config-files/read-files.ts'
import { readConnectorConfig } from '../services/connect/read-config.ts'

const read = (text: string) => readConnectorConfig(text, readPastedResources)
const RESOURCE = `# From a tutorial
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaConnector
metadata:
  name: shop
spec:
  class: A
  tasksMax: 2
  config:
    start.lsn: 9007199254740993
`

it.each([RESOURCE, `cat <<EOF | kubectl apply -f -\n${RESOURCE}EOF`])(
  'reads a KafkaConnector: %#',
  (text) => {
    expect(read(text)).toEqual({
      name: 'shop',
      'connector.class': 'A',
      'tasks.max': '2',
      'start.lsn': '9007199254740993',
    })
  },
)

it.each([
  [RESOURCE.replace('tasksMax', 'taskMax'), /YAML:8: .*tasksMax/],
  [`${RESOURCE}---\n${RESOURCE.replace('shop', 'other')}`, /Use one KafkaConnector/],
  [`${RESOURCE}  state: paused`, /not paused/],
])('refuses what one config cannot express: %#', (text, message) => {
  expect(() => read(text)).toThrow(message)
})
