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
