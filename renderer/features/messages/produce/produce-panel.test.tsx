import { describe, expect, it } from 'vitest'
import { userEvent } from 'vitest/browser'
import type { AppClient } from '#contract'
import { advice, type Caveat } from '#contract/caveat'
import { AppError } from '#contract/errors'
import type { Payload, RecordDetail } from '#contract/kafka/messages'
import type { WritePlan } from '#contract/types/write-plan'
import { renderWithClient } from '../../../testing/render-with-client.tsx'
import type { ClientOverrides } from '../../../testing/stub-client.ts'
import { ProducePanel } from './produce-panel.tsx'
import { useCopyToDraft } from './use-copy-to-draft.tsx'

const TEXT = { format: 'auto', schema: null, description: 'UTF-8 text' } as const
const PART = { guess: null, integerFormat: null, envelope: null, springTypes: [], kind: null }
const PLAN: WritePlan = {
  topic: 'orders',
  configs: {},
  isEmpty: false,
  key: PART,
  value: PART,
  hasEvents: false,
  isBlind: false,
  placement: { partitionCount: 6, partitioner: 'crc32', reason: 'detected', hasKeys: true, strayKeys: [] },
}

const textPayload = (content: string): Payload => ({
  kind: 'text',
  sizeBytes: content.length,
  text: content,
  base64: btoa(content),
  undecodedReason: null,
})

/**
 * Renders the Produce panel and collects the records that it sends. Use a unique topic per test, because
 * drafts persist.
 */
async function renderProducePanel(
  topic: string,
  options: {
    readonly sendError?: AppError
    readonly recordOverrides?: Partial<RecordDetail>
    readonly guesses?: readonly Caveat[]
  } = {},
) {
  const sendRequests: Parameters<AppClient['producing']['send']>[0][] = []
  const client: ClientOverrides = {
    producing: {
      target: async () => ({
        key: TEXT,
        value: TEXT,
        plan: PLAN,
        guesses: options.guesses ?? [],
        maxMessageBytes: null,
      }),
      partitionsOf: async ({ keys }) =>
        keys.map((keyInput) => (keyInput.type === 'text' ? keyInput.text.length % 6 : null)),
      checkBatch: async () => ({
        problem: null,
        firstPartition: 1,
        caveats: [advice(sendRequests.length === 0 ? 'Stored twice.' : 'Deletes nothing.')],
      }),
      send: async (input) => {
        sendRequests.push(input)
        if (options.sendError !== undefined) throw options.sendError
        return { partition: 3, offset: 41 + sendRequests.length, timestampMs: 1, sizeBytes: 5, elapsedMs: 6 }
      },
    },
  }
  const screen = await renderWithClient(
    <TestPage topic={topic} recordOverrides={options.recordOverrides ?? {}} />,
    client,
  )
  await screen.getByRole('button', { name: 'Copy record' }).click()
  return { screen, sendRequests }
}

function TestPage({
  topic,
  recordOverrides,
}: {
  readonly topic: string
  readonly recordOverrides: Partial<RecordDetail>
}) {
  const { editAsNew, dialog } = useCopyToDraft(topic, () => {})
  const record: RecordDetail = {
    topic,
    topicId: null,
    partition: 1,
    offset: 7,
    timestampMs: 1,
    timestampType: 'createTime',
    leaderEpoch: 0,
    compression: 'none',
    producerId: 1,
    isTransactional: false,
    sizeBytes: 0,
    key: textPayload('k'),
    value: textPayload('hello'),
    headers: [],
    ...recordOverrides,
  }
  return (
    <div style={{ display: 'flex', flexDirection: 'column', height: 500 }}>
      <button type="button" onClick={() => editAsNew(record)}>
        Copy record
      </button>
      <ProducePanel
        topic={topic}
        partitionCount={6}
        onClose={() => {}}
        onSent={() => {}}
        onShow={() => {}}
        onFollowRun={() => {}}
      />
      {dialog}
    </div>
  )
}

/** A long timeout, because the code editor is a large module that loads lazily. */
const EDITOR_LOAD_TIMEOUT = { timeout: 20_000 }

describe('the Produce panel', () => {
  it('clears the error message when the user changes the draft', async () => {
    const { screen } = await renderProducePanel('corrected')
    const keyInput = screen.getByRole('combobox', { name: 'Key', exact: true })
    await keyInput.fill('{{nope}}')
    await screen.getByRole('button', { name: /^Send/ }).click()
    const problem = screen.getByRole('alert').filter({ hasText: 'not a template value' })
    await expect.element(problem).toBeVisible()
    await keyInput.fill('k')
    await expect.element(problem).not.toBeInTheDocument()
  })

  it('sends a timestamp, and refuses a text that is no time', async () => {
    const { screen, sendRequests } = await renderProducePanel('timed')
    const sendWith = async (text: string) => {
      await screen.getByRole('button', { name: 'More' }).click()
      await screen.getByRole('textbox', { name: 'Timestamp' }).fill(text)
      await screen.getByRole('button', { name: 'More' }).click()
      await screen.getByRole('button', { name: /^Send/ }).click()
    }
    await sendWith('soon')
    await expect.element(screen.getByRole('alert').filter({ hasText: 'is not a time' })).toBeVisible()
    await sendWith('2026-03-01T09:15Z')
    await expect.poll(() => sendRequests).toMatchObject([{ timestampMs: Date.UTC(2026, 2, 1, 9, 15) }])
  })

  it('says before the send where a tombstone goes, and what it leaves', async () => {
    const { screen, sendRequests } = await renderProducePanel('tombstone')
    const keyInput = screen.getByRole('combobox', { name: 'Key', exact: true })
    await keyInput.fill('c-0')
    await screen.getByTitle('Format of the value').click()
    await screen.getByRole('radiogroup', { name: 'Value is' }).getByRole('radio', { name: 'Null' }).click()
    await expect.element(screen.getByText('Stored twice.')).toBeVisible()
    await expect.element(screen.getByText(/^Goes to/)).not.toBeInTheDocument()
    expect(sendRequests).toEqual([])
    await screen.getByRole('button', { name: /^Send/ }).click()
    await expect.element(screen.getByText('Stored twice.')).not.toBeInTheDocument()
    await keyInput.fill('c-1')
    await expect.element(screen.getByText('Deletes nothing.')).toBeVisible()
  })

  it('shows the partition for the key while the user types, and sends with Ctrl+Enter', async () => {
    const { screen, sendRequests } = await renderProducePanel('typing')
    const keyInput = screen.getByRole('combobox', { name: 'Key', exact: true })
    await keyInput.fill('c-0')
    await expect.element(screen.getByText(/^Goes to partition 3, by its key/)).toBeVisible()
    await userEvent.type(keyInput, '15')
    await expect.element(screen.getByText(/^Goes to partition 5, by its key/)).toBeVisible()
    await userEvent.keyboard('{Control>}{Enter}{/Control}')
    await expect
      .element(screen.getByRole('status'))
      .toMatchTextContent(/Acknowledged by all in-sync replicas in 6 ms/)
    expect(sendRequests).toMatchObject([
      { key: { type: 'text', text: 'c-015' }, value: { type: 'text', text: 'hello' }, partition: null },
    ])
    await expect.element(keyInput).toHaveFocus()
  })

  it('autocompletes template placeholders, and "Send again" resends the same bytes', async () => {
    const { screen, sendRequests } = await renderProducePanel('templates')
    const keyInput = screen.getByRole('combobox', { name: 'Key', exact: true })
    await keyInput.fill('')
    await userEvent.type(keyInput, '{{{{u') // the test keyboard types `{{` as one brace
    await expect.element(screen.getByRole('option', { name: /^uuid/ })).toBeVisible()
    await userEvent.keyboard('{Tab}')
    await expect.element(keyInput).toHaveValue('{{uuid}}')
    await userEvent.keyboard('{Control>}{Enter}{/Control}')
    await screen.getByRole('button', { name: /^Sent/ }).click()
    await screen.getByRole('button', { name: 'Send again' }).click()
    await expect.poll(() => sendRequests.length).toBe(2)
    expect(sendRequests[0]?.key).toMatchObject({
      type: 'text',
      text: expect.stringMatching(/^[0-9a-f-]{36}$/),
    })
    expect(sendRequests[1]).toEqual(sendRequests[0])
    await screen.getByRole('button', { name: /^Send/ }).last().click()
    await expect.poll(() => sendRequests.length).toBe(3)
    expect(sendRequests[2]?.key).not.toEqual(sendRequests[0]?.key)
  })

  it('keeps the line breaks of a copied header, and distinguishes null from empty', async () => {
    const headers = [
      { key: 'lines', value: textPayload('a\r\nb\nc') },
      {
        key: 'none',
        value: { ...textPayload(''), kind: 'null', text: null, base64: null, sizeBytes: -1 } as const,
      },
      { key: 'empty', value: { ...textPayload(''), kind: 'empty' } as const },
    ]
    const { screen, sendRequests } = await renderProducePanel('headers', { recordOverrides: { headers } })
    const row = screen.getByRole('group', { name: 'Header lines' })
    await expect.poll(() => row.element().querySelectorAll('.view-line').length, EDITOR_LOAD_TIMEOUT).toBe(3)
    await screen.getByRole('button', { name: /^Send/ }).first().click()
    await expect
      .poll(() => sendRequests[0]?.headers)
      .toEqual([
        { key: 'lines', value: { type: 'text', text: 'a\r\nb\nc' } },
        { key: 'none', value: { type: 'null' } },
        { key: 'empty', value: { type: 'empty' } },
      ])
  })

  it('asks for confirmation before it sends invalid JSON', async () => {
    const { screen, sendRequests } = await renderProducePanel('json', {
      recordOverrides: { value: textPayload('{"a": }') },
    })
    await screen.getByRole('button', { name: /^Send/ }).click()
    await expect
      .element(screen.getByRole('alert').last())
      .toMatchTextContent(/The value is not valid JSON. Line 1/)
    expect(sendRequests).toEqual([])
    await screen.getByRole('button', { name: 'Send as text' }).click()
    await expect.poll(() => sendRequests[0]?.value).toEqual({ type: 'text', text: '{"a": }' })
  })

  it('asks before it sends plain text in place of the JSON of a copied record', async () => {
    const { screen, sendRequests } = await renderProducePanel('replaced', {
      recordOverrides: { value: textPayload('{"a":1}') },
    })
    const findEditor = () => screen.container.querySelector('.view-lines')?.textContent
    await expect.poll(findEditor, EDITOR_LOAD_TIMEOUT).toContain('"a"')
    await userEvent.click(screen.getByRole('textbox', { name: 'Value' }).element(), { force: true })
    await userEvent.keyboard('{Control>}a{/Control}hello')
    await screen.getByRole('button', { name: /^Send/ }).click()
    await expect.element(screen.getByText('The copied value was JSON, but this is not.')).toBeVisible()
    expect(sendRequests).toEqual([])
    await screen.getByRole('button', { name: 'Send as text' }).click()
    await expect
      .poll(() => sendRequests[0])
      .toMatchObject({ value: { text: 'hello' }, allow: ['unreadable'] })
  })

  it('underlines invalid JSON, and does not underline plain text', async () => {
    const { screen } = await renderProducePanel('plain', {
      recordOverrides: { value: textPayload('{"a": }') },
    })
    const findErrorUnderline = () => screen.container.querySelector('.squiggly-error')
    await expect.poll(findErrorUnderline, EDITOR_LOAD_TIMEOUT).not.toBeNull()
    await userEvent.click(screen.getByRole('textbox', { name: 'Value' }).element(), { force: true })
    await userEvent.keyboard('{Control>}a{/Control}hello "world" {{')
    await expect.poll(findErrorUnderline, EDITOR_LOAD_TIMEOUT).toBeNull()
  })

  it('lists a rejected record, and restores its content when the user clicks Edit', async () => {
    const sendError = new AppError('invalid-input', 'Partition 3 did not accept the record: it is too large.')
    const { screen } = await renderProducePanel('refused', { sendError })
    await screen.getByRole('button', { name: /^Send/ }).first().click()
    await expect.element(screen.getByRole('alert').last()).toMatchTextContent(/too large/)
    const keyInput = screen.getByRole('combobox', { name: 'Key', exact: true })
    await keyInput.fill('other')
    await screen.getByRole('button', { name: 'Sent', exact: true }).click()
    await screen.getByRole('button', { name: 'Edit', exact: true }).click()
    await expect.element(keyInput).toHaveValue('k')
  })

  it('overwrites a sent draft without confirmation, even if the value was switched to Null and back', async () => {
    const { screen } = await renderProducePanel('sent')
    await screen.getByRole('button', { name: /^Send/ }).first().click()
    await expect.element(screen.getByRole('status')).toMatchTextContent(/Acknowledged/)
    await screen.getByTitle('Format of the value').click()
    const valueModeGroup = screen.getByRole('radiogroup', { name: 'Value is' })
    await valueModeGroup.getByRole('radio', { name: 'Null' }).click()
    await valueModeGroup.getByRole('radio', { name: 'Typed' }).click()
    await screen.getByRole('button', { name: 'Copy record' }).click()
    await expect.element(screen.getByRole('dialog')).not.toBeInTheDocument()
  })

  it('asks for confirmation before a copied record replaces an unsent draft', async () => {
    const { screen } = await renderProducePanel('replace')
    await screen.getByRole('combobox', { name: 'Key', exact: true }).fill('mine')
    await screen.getByRole('button', { name: 'Copy record' }).click()
    await screen.getByRole('dialog').getByRole('button', { name: 'Cancel' }).click()
    await expect.element(screen.getByRole('combobox', { name: 'Key', exact: true })).toHaveValue('mine')
  })
})

it('says a guess before it sends, sends with the same plan, and lets the user turn it off', async () => {
  const guesses = [advice('Keys go by crc32.', 'guessed-partitioner')]
  const { screen, sendRequests } = await renderProducePanel('guessed', { guesses })
  const send = () => screen.getByRole('button', { name: /^Send/ }).first().click()
  await expect.element(screen.getByText('Keys go by crc32.')).toBeVisible()
  await send()
  await expect.poll(() => sendRequests[0]?.plan).toEqual(PLAN)
  await screen.getByRole('combobox', { name: 'Key', exact: true }).fill('next')
  await screen.getByRole('button', { name: 'Turn off' }).click()
  await expect.element(screen.getByText('Keys go by crc32.')).not.toBeInTheDocument()
  await send()
  await expect
    .poll(() => sendRequests[1]?.plan?.placement)
    .toMatchObject({ partitioner: 'murmur2', reason: 'chosen' })
})
