/** The app refuses to save a connector whose mask matches no column. Connect's REST API accepts it, as Java does. */
import fs from 'node:fs'
import path from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { POSTGRES_BIN, startPostgres } from '#broker/ecosystem/connect/testing/postgres-server'
import { skipUnless } from '#broker/testing/requirements'
import type { ConnectorConfig } from '#contract/kafka/connect'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'

const MASK = 'column.mask.with.8.chars'
const context = { signal: new AbortController().signal }
const worker = { connectionId: LOCAL_CONNECTION_ID }

it(
  'refuses a new or changed connector whose mask hides nothing',
  skipUnless(POSTGRES_BIN !== null, 'PostgreSQL is not installed'),
  async () => {
    const fixture = createCommandFixture()
    const [postgres, app] = await Promise.all([startPostgres(), fixture.startApp()])
    onTestFinished(async () => {
      await app.dispose()
      await postgres.stop()
      fixture.remove()
    })
    await app.startLocalCluster()
    await postgres.query('CREATE TABLE people (id int PRIMARY KEY, email text)')
    const { connect, changes } = app.services
    const config = {
      ...postgres.captureConfig('postgres'),
      name: 'shop',
      'topic.prefix': 'shop',
      [MASK]: 'public.people.emial',
    }
    const file = path.join(fixture.dataDirectory, 'shop.json')
    fs.writeFileSync(file, JSON.stringify(config))
    const { status, stdout, stderr } = await fixture.run(['connectors', 'create', file, '--yes'])
    expect(stdout + stderr).toContain('The nearest column is public.people.email.')
    expect(status).not.toBe(0)
    const createInSql = ({ name, ...settings }: ConnectorConfig) => {
      const properties = Object.entries(settings).map((pair) => `'${pair.join("' = '")}'`)
      return fixture.run([
        'ksql',
        `CREATE SOURCE CONNECTOR ${name} WITH (${properties.join(', ')});`,
        '--yes',
      ])
    }
    expect((await createInSql(config)).stderr).toContain('The nearest column is public.people.email.')
    const list = await connect.list(worker, context)
    expect(list.connectors).toEqual([])

    const reply = await fetch(`${list.worker.url}/connectors/shop/config`, {
      method: 'PUT',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(config),
    })
    expect(reply.status, await reply.text()).toBe(201)
    // The form has the config with a masked password.
    const stored = (await connect.describe({ ...worker, connector: 'shop' }, context)).config
    const findProblem = async (settings: ConnectorConfig) => {
      const change = { type: 'saveConnector', connector: 'shop', config: { ...stored, ...settings } } as const
      return (await changes.preview({ ...worker, changes: [change] }, context))[0]?.problem
    }
    expect(await findProblem({})).toBeNull()
    expect(await findProblem({ [MASK]: 'public.people.mail' })).toContain('matches no column')
    expect(await findProblem({ [MASK]: 'public.people.email' })).toBeNull()
    const created = await createInSql({
      ...config,
      name: 'fixed',
      'slot.name': 'fixed',
      'topic.prefix': 'fixed',
      [MASK]: 'public.people.email',
    })
    expect(created.status, created.stderr).toBe(0)
  },
)
