import { describe, expect, it } from 'vitest'
import { userEvent } from 'vitest/browser'
import type { AppClient } from '#contract'
import { AppError } from '#contract/errors'
import type { Payload, RecordDetail } from '#contract/messages'

import { createFakeClient } from '../../../testing/fake-client.ts'
import { renderWithClient } from '../../../testing/render-with-client.tsx'
import { Composer } from './composer.tsx'
import { useCopyToDraft } from './use-copy-to-draft.tsx'

const text = (content: string): Payload => ({
  kind: 'text',
  sizeBytes: content.length,
  text: content,
  base64: btoa(content),
  undecodedReason: null,
})

/**
 * Renders a Produce panel and collects the records that it sends. Use a unique topic per test, because drafts persist.
 */
async function open(
  topic: string,
  change: { readonly fail?: AppError; readonly copy?: Partial<RecordDetail> } = {},
) {
  const fake = createFakeClient({ latencyMs: 0 })
  const sent: Parameters<AppClient['producing']['send']>[0][] = []
  const client: AppClient = {
    ...fake,
    producing: {
      ...fake.producing,
      partitionsOf: async ({ keys }) => keys.map((key) => (key.type === 'text' ? key.text.length % 6 : null)),
      send: async (input) => {
        sent.push(input)
        if (change.fail !== undefined) throw change.fail
        return { partition: 3, offset: 41 + sent.length, timestampMs: 1, sizeBytes: 5, elapsedMs: 6 }
      },
    },
  }
  const screen = await renderWithClient(<Page topic={topic} copy={change.copy ?? {}} />, client)
  await screen.getByRole('button', { name: 'Copy record' }).click()
  return { screen, sent }
}

function Page({ topic, copy }: { readonly topic: string; readonly copy: Partial<RecordDetail> }) {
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
    key: text('k'),
    value: text('hello'),
    headers: [],
    ...copy,
  }
  return (
    <div style={{ display: 'flex', flexDirection: 'column', height: 500 }}>
      <button type="button" onClick={() => editAsNew(record)}>
        Copy record
      </button>
      <Composer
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

describe('the composer', () => {
  it('clears the error message when the user changes the draft', async () => {
    const { screen } = await open('corrected')
    const key = screen.getByRole('combobox', { name: 'Key', exact: true })
    await key.fill('{{nope}}')
    await screen.getByRole('button', { name: /^Send/ }).click()
    const problem = screen.getByRole('alert').filter({ hasText: 'not a template value' })
    await expect.element(problem).toBeVisible()
    await key.fill('k')
    await expect.element(problem).not.toBeInTheDocument()
  })

  it('shows the partition of the key while typing, and sends with Ctrl+Enter', async () => {
    const { screen, sent } = await open('typing')
    const key = screen.getByRole('combobox', { name: 'Key', exact: true })
    await key.fill('c-0')
    await expect
      .element(screen.getByRole('combobox', { name: 'Partition' }))
      .toHaveValue('By key hash → partition 3')
    await userEvent.type(key, '15')
    await expect
      .element(screen.getByRole('combobox', { name: 'Partition' }))
      .toHaveValue('By key hash → partition 5')
    await userEvent.keyboard('{Control>}{Enter}{/Control}')
    await expect.element(screen.getByRole('status')).toMatchTextContent(/Stored in 6 ms/)
    expect(sent).toMatchObject([
      { key: { type: 'text', text: 'c-015' }, value: { type: 'text', text: 'hello' }, partition: null },
    ])
    await expect.element(key).toHaveFocus()
  })

  it('completes template values, and repeats the exact bytes with "Send again"', async () => {
    const { screen, sent } = await open('templates')
    const key = screen.getByRole('combobox', { name: 'Key', exact: true })
    await key.fill('')
    await userEvent.type(key, '{{{{u') // the test keyboard types `{{` as one brace
    await expect.element(screen.getByRole('option', { name: /^uuid/ })).toBeVisible()
    await userEvent.keyboard('{Tab}')
    await expect.element(key).toHaveValue('{{uuid}}')
    await userEvent.keyboard('{Control>}{Enter}{/Control}')
    await screen.getByRole('button', { name: 'Send again' }).click()
    await expect.poll(() => sent.length).toBe(2)
    expect(sent[0]?.key).toMatchObject({ type: 'text', text: expect.stringMatching(/^[0-9a-f-]{36}$/) })
    expect(sent[1]).toEqual(sent[0])
    await screen.getByRole('button', { name: /^Send/ }).first().click()
    await expect.poll(() => sent.length).toBe(3)
    expect(sent[2]?.key).not.toEqual(sent[0]?.key)
  })

  it('keeps the line breaks of a copied header, and distinguishes null from empty', async () => {
    const headers = [
      { key: 'lines', value: text('a\r\nb\nc') },
      { key: 'none', value: { ...text(''), kind: 'null', text: null, base64: null, sizeBytes: -1 } as const },
      { key: 'empty', value: { ...text(''), kind: 'empty' } as const },
    ]
    const { screen, sent } = await open('headers', { copy: { headers } })
    const row = screen.getByRole('group', { name: 'Header lines' })
    await expect.poll(() => row.element().querySelectorAll('.view-line').length, EDITOR_LOAD_TIMEOUT).toBe(3)
    await screen.getByRole('button', { name: /^Send/ }).first().click()
    await expect
      .poll(() => sent[0]?.headers)
      .toEqual([
        { key: 'lines', value: { type: 'text', text: 'a\r\nb\nc' } },
        { key: 'none', value: { type: 'null' } },
        { key: 'empty', value: { type: 'empty' } },
      ])
  })

  it('asks before it sends invalid JSON', async () => {
    const { screen, sent } = await open('json', { copy: { value: text('{"a": }') } })
    await screen.getByRole('button', { name: /^Send/ }).first().click()
    await expect
      .element(screen.getByRole('alert').last())
      .toMatchTextContent(/The value is not valid JSON. Line 1/)
    expect(sent).toEqual([])
    await screen.getByRole('button', { name: 'Send as text' }).click()
    await expect.poll(() => sent[0]?.value).toEqual({ type: 'text', text: '{"a": }' })
  })

  it('underlines invalid JSON, and does not underline plain text', async () => {
    const { screen } = await open('plain', { copy: { value: text('{"a": }') } })
    const underlined = () => screen.container.querySelector('.squiggly-error')
    await expect.poll(underlined, EDITOR_LOAD_TIMEOUT).not.toBeNull()
    await userEvent.click(screen.getByRole('textbox', { name: 'Value' }).element(), { force: true })
    await userEvent.keyboard('{Control>}a{/Control}hello "world" {{')
    await expect.poll(underlined, EDITOR_LOAD_TIMEOUT).toBeNull()
  })

  it('lists a rejected message, and restores its content', async () => {
    const fail = new AppError('invalid-input', 'Partition 3 did not accept the record: it is too large.')
    const { screen } = await open('refused', { fail })
    await screen.getByRole('button', { name: /^Send/ }).first().click()
    await expect.element(screen.getByRole('alert').last()).toMatchTextContent(/too large/)
    const key = screen.getByRole('combobox', { name: 'Key', exact: true })
    await key.fill('other')
    await screen.getByRole('button', { name: 'Edit', exact: true }).click()
    await expect.element(key).toHaveValue('k')
  })

  it('overwrites an already sent draft without asking, even after its mode was toggled', async () => {
    const { screen } = await open('sent')
    await screen.getByRole('button', { name: /^Send/ }).first().click()
    await expect.element(screen.getByRole('status')).toMatchTextContent(/Stored/)
    const modes = screen.getByRole('radiogroup', { name: 'Value is' })
    await modes.getByRole('radio', { name: 'Null' }).click()
    await modes.getByRole('radio', { name: 'Text' }).click()
    await screen.getByRole('button', { name: 'Copy record' }).click()
    await expect.element(screen.getByRole('dialog')).not.toBeInTheDocument()
  })

  it('asks before a copy replaces a message that was not sent', async () => {
    const { screen } = await open('replace')
    await screen.getByRole('combobox', { name: 'Key', exact: true }).fill('mine')
    await screen.getByRole('button', { name: 'Copy record' }).click()
    await screen.getByRole('dialog').getByRole('button', { name: 'Cancel' }).click()
    await expect.element(screen.getByRole('combobox', { name: 'Key', exact: true })).toHaveValue('mine')
  })
})
