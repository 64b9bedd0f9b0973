/** Records of any business, which `electron/testing/real-data` lacks. All numbers and tokens are public examples or invented. */

export const ORDER_ID = '0b8f6c1e-52d4-4a7b-9c3e-7d1f2a6b4e90'
const CARD = '4111111111111111'
const IBAN = 'DE89370400440532013000'
const JWT = 'eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiJhbm4ifQ.c2lnbmF0dXJlLW9mLXRoZS10ZXN0'
const CUSTOMER = { firstName: 'Ann', lastName: 'Lee', email: 'ann@example.org', phone: '+32 470 00 00 01' }

const EVENTS = [
  {
    id: ORDER_ID,
    eventName: 'order.paid',
    note: 'Ring twice',
    port: 'Antwerp',
    data: {
      customer: { ...CUSTOMER, address: { street: 'Veldstraat 1', zip: '09000' } },
      items: [{ sku: 'lamp-3', name: 'Desk lamp', price: 19.9 }],
      total: 19.9,
    },
  },
  { orderId: ORDER_ID, channel: 'email', status: 'sent', recipient: 'ann@example.org' },
  { orderId: ORDER_ID, card: { number: CARD, cvv: '123' }, cardType: 'visa', iban: IBAN, total: 250 },
  { orderId: 17, reference: `Refund to ${IBAN}`, instrument: CARD, assertion: JWT },
  { userName: 'alee', password: 'hunter2-a', accessToken: JWT, apiKey: 'key-of-ann', pin: 4821 },
  { emailVerified: true, tokenCount: 812, nextPageToken: 'page-2', fileName: 'invoice.pdf' },
  { service: { name: 'checkout' }, url: 'postgres://shop:hunter2-b@db:5432/shop', package: 'lodash@4.17.21' },
  {
    attributes: [
      { key: 'password', value: 'hunter2-c' },
      { key: 'email', value: 'ann at example' },
      { key: 'colour', value: 'red' },
      { name: 'secret', value: 'hunter2-d' },
    ],
  },
  { patch: [{ op: 'replace', path: '/password', value: 'hunter2-e' }], args: ['--token', 'hunter2-f', '-v'] },
  { id: 18, body: JSON.stringify({ ...CUSTOMER, password: 'hunter2-g', total: 7 }) },
]

const TEXTS = [
  `<order id="${ORDER_ID}"><email>ann@example.org</email><iban>${IBAN}</iban><total>19.90</total></order>`,
  '<config><entry key="password">hunter2-h</entry><entry key="timeout">30</entry></config>',
  '<s:Envelope xmlns:s="urn:soap"><s:Header><Password>hunter2-i</Password></s:Header><s:Body>ping</s:Body></s:Envelope>',
  `2026-03-01 10:00:00 INFO [main] shop.Orders : paid order ${ORDER_ID} in 12ms`,
  '2026-03-01 10:00:01 WARN login failed for ann@example.org from 10.0.1.1',
  `GET /orders?id=17&token=hunter2-j&lang=de Authorization: Bearer ${JWT}`,
  'java.lang.IllegalStateException: no stock\n\tat shop.TokenService.check(TokenService.java:41)',
  'Struct{id=7,password=hunter2-k,status=paid}',
  'Pair(key=password, value=hunter2-l)',
  'Pair(value=hunter2-m, key=password)',
  'Pair(value=hunter2-n), o, key=password)',
  `17,Ann Lee,${CARD},${IBAN}`,
]

const toRecord = (value: string, index: number) => ({
  key: index % 3 === 0 ? ORDER_ID : `c-${index}`,
  value,
  headers:
    index === 1 ? { authorization: 'Basic aHVudGVyMg==', cookie: 'sid=hunter2-p' } : { 'order-id': ORDER_ID },
})

export const ORDINARY_RECORDS = {
  'shop.events': EVENTS.map((event, index) => toRecord(JSON.stringify(event), index)),
  'shop.texts': TEXTS.map(toRecord),
}
