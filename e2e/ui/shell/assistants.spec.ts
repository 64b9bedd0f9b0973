/** The configuration that Settings shows starts an MCP server, and the permission set there takes effect. */
import { Client } from '@modelcontextprotocol/client'
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio'
import { expect, test } from '../fixtures.ts'
import { goTo, waitForLocalCluster } from '../screens/shell.ts'

test('lets an assistant create a topic once it is allowed, and undoes that on the Activity page', async ({
  loupe,
}) => {
  const { page } = loupe
  await waitForLocalCluster(page)
  await goTo(page, 'Settings')
  const configuration = await page.getByLabel('MCP configuration', { exact: true }).innerText()
  const assistant = new Client({ name: 'test', version: '1' })
  await assistant.connect(new StdioClientTransport(JSON.parse(configuration).mcpServers.loupe))
  const createTopic = () =>
    assistant.callTool({ name: 'create_topic', arguments: { connection: 'Local cluster', topic: 'drafts' } })
  try {
    expect((await createTopic()).isError).toBe(true)
    const change = page
      .getByRole('radiogroup', { name: 'Access of assistants to Local cluster' })
      .getByRole('radio', { name: 'Change' })
    await change.click()
    await expect.poll(async () => (await createTopic()).isError).toBeUndefined()
  } finally {
    await assistant.close()
  }
  await page.keyboard.press('ControlOrMeta+j')
  const row = page.getByRole('row').filter({ hasText: 'Create topic' })
  await expect(row).toContainText('Local cluster')
  await row.getByRole('button', { name: 'Undo' }).click()
  await expect(row).toContainText('Undone')
})
