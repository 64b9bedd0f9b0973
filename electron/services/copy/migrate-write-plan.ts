/** Version 3 of a stored copy: its plan names the topic, and can have several classes of Spring. */
import { fieldsOf } from '#broker/base'

export function migrateWritePlan(stored: unknown): unknown {
  const { spec, decisions } = fieldsOf(stored)
  const { writePlan } = fieldsOf(decisions)
  if (writePlan === undefined) return stored
  const { key, value, placement } = fieldsOf(writePlan)
  const convertPart = (part: unknown) => {
    const { springType } = fieldsOf(part)
    return {
      ...fieldsOf(part),
      kind: null,
      springTypes: springType ? [{ ...fieldsOf(springType), fields: [] }] : [],
    }
  }
  const plan = {
    ...fieldsOf(writePlan),
    topic: fieldsOf(fieldsOf(spec)['target'])['topic'],
    configs: {},
    key: convertPart(key),
    value: convertPart(value),
    isEmpty: false,
    // The import has written its first keys with Kafka's default, and must continue with it.
    placement: {
      ...fieldsOf(placement),
      hasKeys: true,
      ...(fieldsOf(placement)['reason'] === 'no-fit' && { reason: 'default' }),
    },
  }
  return { ...fieldsOf(stored), decisions: { ...fieldsOf(decisions), writePlan: plan } }
}
