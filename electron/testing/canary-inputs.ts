/** What the canary test passes to the methods, commands and tools. */
export const PLUGIN = `export default { type: 'sink', name: 'Vault', version: '1', config: [{ name: 'sesame', type: 'PASSWORD', doc: '' }],
  open(settings) { throw new TypeError('Refused: ' + Object.values(settings.config).join(' ')) } }`
export const RENAME = {
  topics: 'cards',
  'key.converter': 'StringConverter',
  'value.converter': 'JsonConverter',
  'value.converter.schemas.enable': 'false',
  transforms: 'r',
  'transforms.r.type': 'ReplaceField$Value',
  'transforms.r.renames': 'iban:moved',
}
export const SINK = { name: 'preview', 'connector.class': 'FileStreamSink', file: 'out.txt', ...RENAME }
export const SELECT = `SELECT *, UCASE(c.iban) AS loud, CAST(c.payer AS STRING), CAST(c.iban AS INT) AS broken
  FROM cards c JOIN moved m WITHIN 1 HOUR ON c.k = m.k EMIT CHANGES`
export const SCHEMA = { type: 'AVRO', text: '"string"', references: [] }
export const AUDIT = { from: ['cards'], to: ['cards.dlq'], match: 'iban' }
export const YAML =
  'apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\nmetadata: {name: fresh}\nspec: {partitions: 1}\n'

/** Returns the value for each field of an input, by its name. */
export function createSampleValues(): Record<string, unknown> {
  return {
    connectionId: 'local',
    sourceId: 'local',
    targetId: 'local',
    connection: 'local',
    topic: 'cards',
    name: 'cards',
    names: ['cards'],
    topics: ['cards'],
    groupId: 'readers',
    group: 'readers',
    groupIds: ['readers'],
    subject: 'notes',
    subjects: ['notes'],
    draft: SCHEMA,
    connector: 'plain',
    config: SINK,
    brokerId: 1,
    client: 'test',
    match: {},
    rule: { match: {}, effect: 'disconnect' },
    fault: { action: 'rebalance', group: 'readers' },
    limit: 10,
    recordCount: 1,
    principal: 'User:reader',
    resourceName: 'cards',
    text: 'SELECT *, iban AS moved FROM cards',
    query: 'SELECT iban AS moved FROM cards GROUP BY 1',
    fromMs: Date.now(),
    toMs: Date.now() + 3_600_000,
    queryId: 'CTAS_TOTALS_1',
  }
}

/** Returns the config of a connector with a canary in each place for a secret. */
export function toSecretConfig(kind: string) {
  return {
    'connector.class': 'Vault',
    topics: 'cards',
    'key.converter': 'StringConverter',
    'value.converter': 'StringConverter',
    sesame: `canary_${kind}_type`,
    'db.password': `canary_${kind}_name`,
    'a.url': `jdbc:oracle:thin:shop/canary_${kind}_oracle@db.invalid:1521/shop`,
    'b.url': `https://shop:canary_${kind}_user@db.invalid/?sig=canary_${kind}_parameter`,
    'connection.string': `AccountName=shop;AccountKey=canary_${kind}_azure`,
    headers: `X-Auth-Token: canary_${kind}_header`,
  }
}
