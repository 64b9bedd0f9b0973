import { expect, it, onTestFinished, vi } from 'vitest'
import { userEvent } from 'vitest/browser'
import type { ApplicationDetail, Assignment, Finding } from '#broker/model'
import { AppError } from '#contract/errors'
import type { Observed } from '#contract/kafka/clients'
import { renderWithClient } from '../../testing/render-with-client.tsx'
import { ApplicationParts } from './application-parts.tsx'
import { ClientPage } from './client-page.tsx'
import { FindingList } from './finding-list.tsx'

const FINDING: Finding = {
  kind: 'acks-1',
  severity: 'warning',
  client: 'meter',
  subject: 'samples',
  label: 'acks=1',
  message: 'meter writes with acks=1.',
  evidence: '',
  count: 1,
  lastAtMs: 0,
  records: [],
  fixes: [],
}

const APPLICATION: Observed<ApplicationDetail> = {
  name: 'kafkajs',
  software: [],
  framework: null,
  principals: [],
  isOwn: false,
  hasWorked: true,
  connectionCount: 0,
  instanceCount: 1,
  lastAtMs: 0,
  writes: [],
  reads: [],
  groups: [],
  transactionalIds: [],
  settings: {},
  writtenPerSec: 0,
  readPerSec: 0,
  trend: [],
  errors: [],
  findings: [],
  parts: [
    { name: 'producer', reason: '', isAssigned: false },
    { name: 'consumer', reason: '', isAssigned: true },
  ],
  caveat: null,
  instances: [],
  batchCount: 0,
  writtenBytes: 0,
  commitCount: 0,
  commitIntervalMs: null,
  stepMs: 1_000,
  timeline: [],
  events: [],
  permissions: [],
  permissionsByPrincipal: {},
  registryCalls: [],
  caveats: [],
}

it('joins an application to a suggested one, moves one part, and undoes the assignments', async () => {
  const assignments: Assignment[] = []
  const clients = [APPLICATION, { ...APPLICATION, name: 'meter' }]
  const screen = await renderWithClient(<ApplicationParts application={APPLICATION} />, {
    clients: {
      list: async () => ({ clients, findings: [], caveats: [], isObserved: true }),
      assign: async ({ assignment }) => {
        assignments.push(assignment)
        return {}
      },
    },
  })
  const findButton = (name: string) => screen.getByRole('button', { name, exact: true }).last()
  const assignToMeter = async (opener: string) => {
    await findButton(opener).click()
    await expect.element(findButton('Assign')).toBeDisabled()
    await findButton('meter').click()
    await findButton('Assign').click()
    await expect.element(screen.getByRole('dialog')).not.toBeInTheDocument()
  }
  await assignToMeter('Join or rename…')
  await assignToMeter('Move…')
  await findButton('Let Loupe decide again').click()
  await expect
    .poll(() => assignments)
    .toEqual([
      { application: 'meter', parts: ['producer', 'consumer'] },
      { application: 'meter', parts: ['consumer'] },
      { application: null, clients: ['kafkajs'] },
    ])
})

it('saves only the muted findings, each with its reason', async () => {
  const createUrl = vi.spyOn(URL, 'createObjectURL')
  onTestFinished(() => createUrl.mockRestore())
  const findings = [FINDING, { ...FINDING, subject: 'invoices' }]
  const screen = await renderWithClient(<FindingList findings={findings} maxCount={2} />)
  await screen.getByRole('button', { name: 'Mute' }).first().click()
  await screen.getByRole('button', { name: 'Accept the muted for CI…' }).click()
  const save = screen.getByRole('button', { name: 'Save file' })
  await expect.element(save).toBeDisabled()
  await userEvent.fill(screen.getByRole('textbox', { name: /acks=1/ }), 'A lost sample does no harm')
  await save.click()
  await expect.poll(() => createUrl.mock.calls).toHaveLength(1)
  const file = createUrl.mock.calls[0]?.[0]
  expect(file instanceof Blob && JSON.parse(await file.text()).accepted).toEqual([
    { kind: 'acks-1', client: 'meter', subject: 'samples', reason: 'A lost sample does no harm' },
  ])
})

it('shows the failure for a client that the brokers do not know', async () => {
  const screen = await renderWithClient(<ClientPage />, {
    clients: { describe: () => Promise.reject(new AppError('not-found', 'Nobody has this name.')) },
  })
  await expect.element(screen.locator.getByRole('alert')).toHaveAttribute('data-code', 'not-found')
  await expect.element(screen.getByRole('button', { name: 'Break it' })).not.toBeInTheDocument()
})
