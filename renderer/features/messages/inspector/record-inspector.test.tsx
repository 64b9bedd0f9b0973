import { describe, expect, it, vi } from 'vitest'
import { userEvent } from 'vitest/browser'
import type { AppClient } from '#contract'
import { AppError } from '#contract/errors'
import type { Payload, RecordDetail, RecordPreview } from '#contract/kafka/messages'
import { FailureSummary } from '../../../domain/records/view/failure-summary.tsx'
import { RecordView } from '../../../domain/records/view/record-view.tsx'
import { renderWithClient } from '../../../testing/render-with-client.tsx'
import type { ClientOverrides } from '../../../testing/stub-client.ts'
import { slotRefs } from '../../../ui/layout/slots.tsx'
import { RecordInspector } from './record-inspector.tsx'

const payload = (kind: Payload['kind'], text: string | null, base64: string | null): Payload => ({
  kind,
  sizeBytes: base64 === null ? -1 : atob(base64).length,
  text,
  base64,
  undecodedReason: kind === 'binary' ? 'The bytes are not valid UTF-8.' : null,
})

const textPayload = (kind: Payload['kind'], text: string) => payload(kind, text, btoa(text))

const RECORD: RecordDetail = {
  topic: 'orders',
  topicId: null,
  partition: 2,
  offset: 1,
  timestampMs: 1_700_000_000_000,
  timestampType: 'createTime',
  leaderEpoch: 4,
  compression: 'lz4',
  producerId: 4_001,
  isTransactional: false,
  sizeBytes: 96,
  key: textPayload('text', 'c-15'),
  value: textPayload('json', '{"orderId":1,"items":[{"sku":"lamp"}]}'),
  headers: [{ key: 'traceparent', value: textPayload('text', '00-4bf92f35-01') }],
}

/** Renders the inspector for one record, in a panel of the given width. */
async function renderInspector(
  offset: number,
  overrides: Partial<RecordDetail>,
  width = 1_000,
  readValue: AppClient['messages']['readValue'] | null = null,
) {
  const address = { topicId: null, partition: 2, offset }
  const row = { ...address, timestampMs: 0, key: {}, value: {} } as RecordPreview // the inspector uses only these fields
  const client: ClientOverrides = {
    messages: {
      get: async () => ({ ...RECORD, offset, ...overrides }),
      ...(readValue === null ? {} : { readValue }),
    },
  }
  const onEditAsNew = vi.fn()
  const screen = await renderWithClient(
    <>
      <div
        ref={slotRefs.inspector}
        style={{ display: 'flex', flexDirection: 'column', width, height: 400 }}
      />
      <RecordInspector topic="orders" row={row} onEditAsNew={onEditAsNew} />
    </>,
    client,
  )
  return { screen, onEditAsNew }
}

describe('the record inspector', () => {
  it('shows the key, the unfolded value and the headers below each other, and breaks no UUID', async () => {
    const id = '42e3b08e-0f56-4297-98da-ac9d678c7aca'
    const value = JSON.stringify({ data: { order: { note: `The order has the id ${id}`, id } } })
    const { screen } = await renderInspector(1, { value: textPayload('json', value) }, 380)
    await expect.element(screen.getByText('traceparent:')).toBeVisible()
    const elements = [
      screen.getByText('c-15').element(),
      ...screen.getByText(id, { exact: true }).elements(),
      screen.getByText('traceparent:').element(),
    ]
    const tops = elements.map((element) => element.getBoundingClientRect().top)
    expect(tops).toEqual(tops.toSorted((left, right) => left - right))
    expect(elements.map((element) => element.getClientRects().length)).toEqual([1, 1, 1, 1])
  })

  it.each([
    ['a tree of 500 kB', 9_000],
    ['a text that is too large for a tree', 12_000],
  ])('finds names and values with Ctrl+F in %s', async (_, count) => {
    const items = Array.from({ length: count }, (_, index) => ({
      sku: `item-${index}`,
      customs: { origin: 'Leipzig, DE' },
    }))
    const value = JSON.stringify({
      items: [...items.slice(0, 700), { deep: { tariffNumber: 1 } }, ...items.slice(700)],
      last: 'TARIFF',
    })
    const { screen } = await renderInspector(8, { value: textPayload('json', value) })
    await expect.element(screen.getByText('c-15')).toBeVisible()
    await userEvent.keyboard('{Control>}f{/Control}tariff')
    const current = () => document.querySelector<HTMLElement>('mark[aria-current="true"]')
    for (const [position, text] of [
      ['1 of 2', 'tariff'],
      ['2 of 2', 'TARIFF'],
      ['1 of 2', 'tariff'],
    ]) {
      await expect.element(screen.getByText(String(position))).toBeVisible()
      await expect.poll(() => current()?.textContent).toBe(text)
      await expect.element(current(), { timeout: 10_000 }).toBeInViewport()
      await userEvent.keyboard('{Enter}')
    }
  })

  it('shows the root cause of a dead letter, and each frame on one line', async () => {
    const frame =
      '\tat org.springframework.kafka.listener.KafkaMessageListenerContainer$ListenerConsumer.run(KafkaMessageListenerContainer.java:12)'
    const trace = [
      'a.ListenerException: Listener failed',
      frame,
      'Caused by: a.b.StockException: no lamp',
      frame,
    ].join('\n')
    const headers = [{ key: 'kafka_dlt-exception-stacktrace', value: textPayload('text', trace) }]
    const record = { ...RECORD, headers }
    const screen = await renderWithClient(
      <div style={{ width: 500 }}>
        <RecordView
          record={record}
          query=""
          onQuery={() => {}}
          actions={null}
          summary={<FailureSummary record={record} />}
        />
      </div>,
      {},
    )
    await expect
      .element(screen.getByRole('region', { name: 'Root cause' }))
      .toHaveTextContent('StockExceptionno lamp')
    expect([...document.querySelectorAll('.stack-frame')].map(({ clientHeight }) => clientHeight)).toEqual([
      19, 19,
    ])
  })

  it('stops showing a record after its topic was deleted and created again', async () => {
    let currentTopicId = 'old'
    const client: ClientOverrides = {
      topics: {
        get: async ({ name }) => ({
          name,
          caveats: [],
          readAtMs: 0,
          topicId: currentTopicId,
          isInternal: false,
          replicationFactor: 1,
          cleanupPolicy: null,
          partitions: [],
        }),
      },
      messages: {
        get: async (input) => {
          if (input.topicId !== currentTopicId)
            throw new AppError('not-found', 'The topic was created again.')
          return RECORD
        },
      },
    }
    const row = { topicId: 'old', partition: 2, offset: 1, timestampMs: 0 } as RecordPreview // the inspector uses only these fields
    const screen = await renderWithClient(
      <>
        <div ref={slotRefs.inspector} style={{ display: 'flex', width: 1_000, height: 400 }} />
        <RecordInspector topic="shop.orders" row={row} onEditAsNew={() => {}} />
      </>,
      client,
    )
    await expect.element(screen.getByRole('button', { name: 'Edit as new' })).toBeVisible()
    currentTopicId = 'new'
    await expect.element(screen.getByText(/The topic was created again/)).toBeVisible()
    await expect.element(screen.getByRole('button', { name: 'Edit as new' })).not.toBeInTheDocument()
  })

  it('explains how the value was decoded', async () => {
    const { screen } = await renderInspector(2, { value: payload('binary', null, '/wA=') })
    await screen.getByRole('button', { name: /^Details/ }).click()
    await expect.element(screen.getByText('The bytes are not valid UTF-8.').last()).toBeVisible()
  })

  it.each([
    ['Copy as JSON', /"offset": ?7/],
    ['Copy as CSV', /^2,7,\d+,c-\d+,/],
    ['Copy kcat command', /^kcat .*-p 2 -o 7/],
  ])('writes the record to the clipboard when the user selects "%s"', async (name, expected) => {
    const writeText = vi.spyOn(navigator.clipboard, 'writeText').mockResolvedValue()
    const { screen } = await renderInspector(7, {})
    await screen.getByRole('button', { name: 'Copy', exact: true }).click()
    await screen.getByRole('menuitem', { name }).click()
    await expect.poll(() => writeText.mock.lastCall?.[0]).toMatch(expected)
    writeText.mockRestore()
  })

  it('allows "Edit as new" for a tombstone', async () => {
    const { screen, onEditAsNew } = await renderInspector(3, { value: payload('null', null, null) })
    await expect.element(screen.getByText(/Tombstone/)).toBeVisible()
    await screen.getByRole('button', { name: 'Edit as new' }).click()
    expect(onEditAsNew).toHaveBeenCalledOnce()
  })

  it('shows the beginning of a large value, and enables "Edit as new" when the whole value has arrived', async () => {
    const valueChunks = ['first\n'.repeat(100_000), 'last\n']
    const valueArrival = Promise.withResolvers<null>()
    const partialValue: Payload = {
      ...payload('text', valueChunks[0] ?? '', btoa(valueChunks[0] ?? '')),
      sizeBytes: 600_005,
      isPartial: true,
    }
    const { screen, onEditAsNew } = await renderInspector(
      5,
      { value: partialValue },
      1_000,
      async function* () {
        await valueArrival.promise
        for (const text of valueChunks)
          yield { kind: 'text', text, base64: btoa(text), undecodedReason: null }
      },
    )
    await expect.element(screen.getByText('first').first()).toBeVisible()
    const editAsNewButton = screen.getByRole('button', { name: 'Edit as new' })
    await expect.element(editAsNewButton).toHaveAttribute('aria-disabled', 'true')
    valueArrival.resolve(null)
    await expect.element(editAsNewButton).toHaveAttribute('aria-disabled', 'false')
    await editAsNewButton.click()
    expect(onEditAsNew.mock.lastCall?.[0].value.text === valueChunks.join('')).toBe(true)
  })

  it('loads the rest of a very large value only on request, and still shows the beginning if loading fails', async () => {
    const partialValue: Payload = {
      ...payload('text', 'first', btoa('first')),
      sizeBytes: 100_000_000,
      isPartial: true,
    }
    let attemptCount = 0
    const { screen } = await renderInspector(6, { value: partialValue }, 1_000, async function* () {
      attemptCount += 1
      if (attemptCount === 1) throw new AppError('timeout', 'The broker did not respond.')
      yield { kind: 'text', text: 'first and last', base64: btoa('first and last'), undecodedReason: null }
    })
    await expect.element(screen.getByRole('note')).toBeVisible()
    expect(attemptCount).toBe(0)
    await screen.getByRole('button', { name: 'Load all 95.4 MiB' }).click()
    await expect.element(screen.getByText(/The broker did not respond/)).toBeVisible()
    await expect.element(screen.getByText('first', { exact: true })).toBeVisible()
    await screen.getByRole('button', { name: 'Try again' }).click()
    await expect.element(screen.getByText('first and last')).toBeVisible()
  })

  it('shows escaped letters as letters, and says what the text lacks', async () => {
    const text = String.raw`{"name":"J\u00fcrgen \\u0041"}`
    const caveats = [{ code: 'undecoded', effect: 'incomplete', message: 'A field is unknown.' }] as const
    const { screen } = await renderInspector(5, { value: { ...payload('json', text, btoa(text)), caveats } })
    await expect.element(screen.getByText(String.raw`"Jürgen \\u0041"`)).toBeVisible()
    await expect.element(screen.getByText('A field is unknown.')).toBeVisible()
  })

  it('shows all bytes as hex, including a last row with fewer bytes', async () => {
    const { screen } = await renderInspector(4, { value: payload('binary', null, btoa('a'.repeat(130))) })
    await expect.element(screen.getByText('80', { exact: true })).toBeVisible()
    expect(screen.container.ownerDocument.querySelectorAll('.hex-row')).toHaveLength(9)
  })
})
