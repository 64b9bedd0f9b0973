/** Copies records of several shapes with rules, and reads what a release has written. */
import { type Answer, run, withCluster, writeHashKey } from './ask-release.ts'

const PERSON = { id: 17, email: 'ann@example.org', total: 19.9, isActive: true, city: 'Gent' }
const field = (name: string, type: string, optional = false) => ({ field: name, type, optional })
const AVRO_FIELDS = {
  id: 'long',
  email: 'string',
  total: 'double',
  isActive: 'boolean',
  city: ['null', 'string'],
}
const AVRO_SCHEMA = {
  type: 'record',
  name: 'Person',
  fields: Object.entries(AVRO_FIELDS).map(([name, type]) => ({ name, type })),
}

const VALUES_BY_TOPIC = {
  json: [PERSON, { ...PERSON, id: '17', email: null, card: { number: '4111 1111' }, tags: ['a'] }],
  avro: [PERSON],
  envelope: [
    {
      schema: {
        type: 'struct',
        fields: [
          field('id', 'int32'),
          field('email', 'string'),
          field('total', 'double'),
          field('isActive', 'boolean'),
          field('city', 'string', true),
        ],
      },
      payload: PERSON,
    },
  ],
  changes: [
    { before: PERSON, after: { ...PERSON, city: 'Lille' }, source: { table: 'people' }, op: 'u', ts_ms: 1 },
  ],
}

const RULES = [
  '--mask email --mask total --mask header:source',
  '--hash id --hash email --hash key',
  '--remove city --set total=5',
  '--remove email',
  '--transform headers.copied=key --filter key=c-0',
]

export function askCopies(folder: string): Promise<Map<string, Answer>> {
  return withCluster(folder, async ({ script, home, env, bootstrap, schemaRegistry, controlPort }) => {
    writeHashKey(home)
    const call = async (url: string, body?: object) => {
      const init = body && {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify(body),
      }
      return JSON.parse(await (await fetch(url, init)).text())
    }
    const topics = `http://127.0.0.1:${controlPort}/topics`
    await call(`${schemaRegistry}/subjects/avro-value/versions`, { schema: JSON.stringify(AVRO_SCHEMA) })
    const answers = new Map<string, Answer>()
    for (const [topic, values] of Object.entries(VALUES_BY_TOPIC)) {
      await call(topics, { topic, partitions: 1 })
      const records = values.map((value, index) => ({
        key: `c-${index}`,
        value: JSON.stringify(value),
        headers: { source: 'web' },
      }))
      await call(`${topics}/${topic}/records`, { records })
      for (const [index, rules] of RULES.entries()) {
        const target = `${topic}-${index}`
        const connection = ['--bootstrap', bootstrap, '--schema-registry', schemaRegistry, '--yes']
        const { status } = await run([script, 'copy', topic, target, ...rules.split(' '), ...connection], {
          env,
          cwd: home,
        })
        const copies: Record<string, unknown>[] =
          status === 0 ? (await call(`${topics}/${target}/records`)).records : []
        const json = copies.map(({ key, value, headers }) => JSON.stringify([key, value, headers]))
        answers.set(`copy ${topic} ${rules}`, { status, json })
      }
    }
    return answers
  })
}
