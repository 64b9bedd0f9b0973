import { expect, it } from 'vitest'
import { parseOffsetsFile } from './offsets-file.ts'

const OFFSETS = [{ topic: 'orders', partition: 0, offset: 1_200 }]

it.each([
  'orders,0,1200',
  'topic;partition;offset\r\norders;0;1200\r\n;;\r\n',
  'Offset\tTopic\tPartition\tComment\n1200\torders\t0\tbefore the release',
  'topic, partition, offset\n"orders", 0 , 1200.0,',
  'orders:0:1200\n',
  '\nGROUP    TOPIC   PARTITION  CURRENT-OFFSET  LOG-END-OFFSET  LAG  HOST\nbilling  orders  0          1200            1300            100  -\n',
  '{"offsets":[{"topic":"orders","partition":0,"offset":"1200"}]}',
])('reads %j', (text) => {
  expect(parseOffsetsFile(text)).toEqual({ offsets: OFFSETS, notes: [] })
})

it.each([
  ['topic,partition,offset\norders,0,"1,200"', 'Line 2: “1,200” was read as 1200.'],
  ['orders,0,1200\nTotal,0,1200', 'Line 2 was skipped as a total.'],
  ['orders;0;1.200', 'Line 1: “1.200” was read as 1200.'],
  ['orders,0,1 200', 'Line 1: “1 200” was read as 1200.'],
  ['orders,0,1200\norders,1,-1', 'Line 2 has no offset (-1) and was skipped.'],
  ['orders;0;1,200\norders;0;1.200', 'Line 1: “1,200” was read as 1200. Line 2: “1.200” was read as 1200.'],
  ['orders,0,1200\norders,1,-', 'Line 2 has no offset and was skipped.'],
  [
    'Offsets of billing\n\ntopic,partition,offset\norders,0,1200',
    'Line 1 was skipped as a title: “Offsets of billing”.',
  ],
])('reads %j with a note', (text, note) => {
  expect(parseOffsetsFile(text)).toEqual({ offsets: OFFSETS, notes: [note] })
})

it.each(['orders,1,9223372036854775807', '[{"topic":"orders","partition":1,"offset":9223372036854775807}]'])(
  'keeps the 64-bit offset in %j',
  (text) => {
    expect(parseOffsetsFile(text)).toMatchObject({ offsets: [{ offset: '9223372036854775807' }] })
  },
)

it('reads a topic name that an export has protected from spreadsheets', () => {
  expect(parseOffsetsFile("'-orders,0,5")).toMatchObject({ offsets: [{ topic: '-orders' }] })
})

it.each([
  ['', 'The file has no offsets.'],
  ['orders,0\norders,1,5\norders,2,5', 'Line 1 needs a topic, a partition and an offset.'],
  ['orders,x,5', 'Line 1: “x” is not a valid partition.'],
  ['orders,0,1,200', 'Line 1 has 4 cells'],
  ['orders,0,1.23E+15', '“1.23E+15” is not a valid offset.'],
  ['orders,0,-2', '“-2” is not a valid offset.'],
  ['orders,-1,5', '“-1” is not a valid partition.'],
  ['[{"topic":"a","partition":0,"offset":-1}]', 'The file has no offsets.'],
  ['orders,0,1.5', '“1.5” is not a valid offset.'],
  ['orders,0,9223372036854775808', 'is not a valid offset.'],
  ['orders,0,5\norders,0,6', 'Line 2 contains a second offset for partition 0 of orders.'],
  ['topic,partition,lag\norders,0,5', 'needs the columns topic, partition and offset.'],
  ['[{"topic":"a"}]', 'must contain a list of objects'],
  ['[{', 'not valid JSON'],
])('rejects %j', (text, problem) => {
  expect(parseOffsetsFile(text)).toEqual({ problem: expect.stringContaining(problem) })
})

it.each([
  'mailer,orders,0,7\nbilling,orders,0,1200\n',
  '"a-group-with-a-rather-long-name",orders,0,7\nbilling,orders,0,1200\n',
  "\nConsumer group 'billing' has no active members.\n\nGROUP   TOPIC  PARTITION CURRENT-OFFSET LAG\nbilling orders 0 1200 3\n\nConsumer group 'mailer' has no active members.\n\nGROUP TOPIC PARTITION CURRENT-OFFSET LAG\nmailer orders 0 7 3\n",
])('takes one group from %j', (text) => {
  expect(parseOffsetsFile(text, 'billing')).toEqual({
    offsets: OFFSETS,
    notes: [expect.stringContaining('2 groups')],
  })
  expect(parseOffsetsFile(text, 'other')).toEqual({ problem: expect.stringMatching(/2 groups .*billing/) })
})

it('gives the offsets of a single group to another one', () => {
  expect(
    parseOffsetsFile(
      "Error: Assignments can only be reset if the group 'a' is inactive.\nblue,orders,0,1200",
      'green',
    ),
  ).toEqual({
    offsets: OFFSETS,
    notes: ['These are the offsets of the group blue.', expect.stringContaining('can only be reset')],
  })
})
