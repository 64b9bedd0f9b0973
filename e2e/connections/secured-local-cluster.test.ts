/** The command and assistants on a local cluster of the app that needs TLS and a login. */

import { Client } from '@modelcontextprotocol/client'
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { ConnectionId } from '#contract/values'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import { commandScript } from '../../electron/testing/command-script.ts'
import { CALL_CONTEXT } from '../../electron/testing/sql-fixture.ts'
import type { App } from '../../electron/wiring/create-app.ts'

const loupe = createCommandFixture()
let app: App

beforeAll(async () => {
  app = await loupe.startApp()
  const { localCluster, settings } = app.services
  const created = await localCluster.create(
    { name: 'shop', brokerCount: 1, kafkaVersion: '4.4', isSecured: true, port: 0 },
    CALL_CONTEXT,
  )
  const connectionId = ConnectionId.parse(created.connectionId)
  await localCluster.start({ connectionId }, CALL_CONTEXT)
  await settings.update({ assistantAccess: { [connectionId]: 'change' } }, CALL_CONTEXT)
})
afterAll(async () => {
  await app.dispose()
  loupe.remove()
})

it('passes the test of its connection', async () => {
  expect(await loupe.run(['connections', 'test', 'shop'])).toMatchObject({
    status: 0,
    stdout: expect.stringContaining('sasl'),
  })
})

it('refuses the mask in the record of an assistant', async () => {
  await loupe.run(['topics', 'create', 'people', '-c', 'shop', '--yes'])
  const assistant = new Client({ name: 'test', version: '1' })
  const args = [commandScript('loupe'), 'mcp', '--data-dir', loupe.dataDirectory]
  await assistant.connect(new StdioClientTransport({ command: process.execPath, args }))
  onTestFinished(() => assistant.close())
  const produce = async (literal: boolean) => {
    const input = { connection: 'shop', topic: 'people', records: [{ value: { email: '••••' } }], literal }
    const [content] = (await assistant.callTool({ name: 'produce_records', arguments: input })).content
    return JSON.parse(content?.type === 'text' ? content.text : '')
  }
  expect(await produce(false)).toMatchObject({
    error: expect.stringContaining('Records written: 0'),
    choices: [{ arguments: { allow: 'placeholders' } }],
  })
  expect(await produce(true)).toMatchObject({ writtenCount: 1 })
})
