import { expect, it } from 'vitest'
import type { ConfigEntry } from '#contract/kafka/brokers'
import { renderWithClient } from '../../testing/render-with-client.tsx'
import { PlainTable } from '../../ui/plain-table.tsx'
import { ConfigRow } from './config-row.tsx'

const RETENTION: ConfigEntry = {
  name: 'retention.ms',
  value: '604800000',
  defaultValue: '604800000',
  type: 'LONG',
  source: 'default',
  documentation: '',
  synonyms: [],
  isReadOnly: false,
  isSensitive: false,
}

it('keeps what was typed after Save when the response arrives', async () => {
  const response = Promise.withResolvers<void>()
  const screen = await renderWithClient(
    <PlainTable>
      <tbody>
        <ConfigRow config={RETENTION} onChange={() => response.promise} />
      </tbody>
    </PlainTable>,
  )
  const field = screen.getByRole('textbox', { name: 'retention.ms' })
  const save = screen.getByRole('button', { name: 'Save' })
  await screen.getByRole('button', { name: /^Edit retention/ }).click()
  await field.fill('30 d')
  await save.click()
  await expect.element(save).toBeDisabled()
  await field.fill('45 d')
  response.resolve()
  await expect.element(save).toBeEnabled()
  await expect.element(field).toHaveValue('45 d')
  await save.click()
  await expect.element(field).not.toBeInTheDocument()
})
