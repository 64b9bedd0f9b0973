/** Requests to the schema registry of the local cluster, and direct writes to its topic. */
import { expect, type Page } from '@playwright/test'
import { encodeChange } from '#broker/ecosystem/registry/registry-record'
import { withKafkaClient } from './kafka-client.ts'
import { goTo } from './shell.ts'

/** Reads the schema registry's URL from the "Local cluster" page. */
export async function readRegistryUrl(page: Page): Promise<string> {
  await goTo(page, 'Local clusters')
  await page.getByRole('button', { name: 'Client settings', exact: true }).click()
  const dialog = page.getByRole('dialog')
  const url = dialog.locator('p', { hasText: 'Schema registry' }).getByText(/^http:\/\/127\.0\.0\.1:\d+$/)
  await expect(url).toBeVisible()
  const text = await url.textContent()
  await page.keyboard.press('Escape')
  return text ?? ''
}

interface NewSchema {
  readonly schema: string
  readonly schemaType?: 'AVRO' | 'JSON' | 'PROTOBUF'
  readonly references?: readonly {
    readonly name: string
    readonly subject: string
    readonly version: number
  }[]
}

/** Registers a schema and returns its id. */
export async function registerSchema(url: string, subject: string, schema: NewSchema): Promise<number> {
  const response = await fetch(`${url}/subjects/${encodeURIComponent(subject)}/versions`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(schema),
  })
  const reply = (await response.json()) as { readonly id: number } // the status is checked below
  expect(response.status, JSON.stringify(reply)).toBe(200)
  return reply.id
}

/**
 * Writes subjects directly to the registry's topic, which is faster than registering them over HTTP. The registry does
 * not validate these schemas. The topic must exist.
 */
export async function writeSubjects(
  bootstrapServers: string,
  subjects: ReadonlyMap<string, NewSchema>,
): Promise<void> {
  const firstId = 10_000
  await withKafkaClient(bootstrapServers, async (client) => {
    const producer = client.producer()
    const records = [...subjects].map(([subject, { schema, schemaType = 'AVRO', references = [] }], index) =>
      encodeChange({
        type: 'schema',
        subject,
        version: 1,
        value: {
          subject,
          version: 1,
          id: firstId + index,
          schemaType,
          references: [...references],
          metadata: null,
          ruleSet: null,
          schema,
          deleted: false,
        },
      }),
    )
    await Promise.all(records.map((record) => producer.send({ topic: '_schemas', partition: 0, ...record })))
    await producer.close()
  })
}
