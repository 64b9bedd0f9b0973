// A transform that writes text values in capitals.

/** @type {import('loupe').TransformPlugin} */
export default {
  type: 'transformation',
  name: 'example.UpperCase',
  config: [],
  create: () => (record) => {
    const { schema, value } = record.value
    return typeof value === 'string' ? { ...record, value: { schema, value: value.toUpperCase() } } : record
  },
}
