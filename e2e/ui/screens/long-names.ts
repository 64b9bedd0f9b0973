/** A topic, a group and a subject whose names are longer than any title has room for, and the main dialogs. */
import type { Page } from '@playwright/test'
import type { KafkaClient } from '#broker/client'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import { toResetInput } from '#logic/changes/single-change'
import { type DialogPath, openInspector, openScreen } from './check-screen.ts'
import { createTopic } from './kafka-client.ts'
import { callLocal } from './workloads.ts'

export const LONG_TOPIC =
  'eu-central-1.payments.settlement-reconciliation.card-authorisations.v12.dead-letters'
const LONG_GROUP = 'settlement-reconciliation-service.card-authorisations.eu-central-1.blue'
export const LONG_CLIENT = 'settlement-reconciliation-service-card-authorisations-producer'
export const LONG_SUBJECT = `${LONG_TOPIC}-value`
export const LONG_SCHEMA =
  '{"type":"record","name":"Authorisation","fields":[{"name":"cents","type":"long"}]}'

export const TOPIC_PAGE = `/c/local/topics/${LONG_TOPIC}`
export const GROUP_PAGE = `/c/local/groups/${LONG_GROUP}`
export const CLIENT_PAGE = `/c/local/clients/${LONG_CLIENT}`
export const SUBJECT_PAGE = `/c/local/schemas/${LONG_SUBJECT}`

/** These dialogs ask the user to approve a change of the object that they name. */
export const NAMING_DIALOGS: readonly DialogPath[] = [
  [TOPIC_PAGE, 'Topic actions', 'Add partitions'],
  [TOPIC_PAGE, 'Topic actions', 'Delete all records'],
  [TOPIC_PAGE, 'Topic actions', 'Delete topic'],
  [GROUP_PAGE, 'Group actions', 'Clone'],
  [GROUP_PAGE, 'Group actions', 'Delete group'],
  [SUBJECT_PAGE, 'Schema actions', 'Change compatibility'],
  [SUBJECT_PAGE, 'Schema actions', 'Delete'],
]

export const OTHER_DIALOGS: readonly DialogPath[] = [
  ['/c/local/topics', 'New topic'],
  ['/c/local/topics', /^Connection/, 'Add connection'],
  ['/c/local/topics', 'Help', 'Keyboard shortcuts'],
  ['/c/local/topics', /^Go to/],
  [`${TOPIC_PAGE}/dead-letters`, /^Send back/],
  [`${TOPIC_PAGE}/dead-letters`, 'Headers…'],
  ['/c/local/groups', 'New group'],
  [CLIENT_PAGE, 'Derive ACLs'],
  ['/c/local/schemas', 'New schema'],
  ['/c/local/metrics?view=alerts', 'New rule'],
  ['/c/local/metrics?view=alerts', 'More actions', 'Metrics endpoints'],
  ['/c/local/acls?view=quotas', 'New quota'],
  ['/c/local/acls?view=users', 'New user'],
  ['/local-cluster', 'New cluster'],
  ['/local-cluster', 'Client settings'],
]

/** Creates the topic with the client, which it closes, and the group. Then it opens a record in the inspector. */
export async function createLongNames(page: Page, client: KafkaClient): Promise<void> {
  const values = ['c-1', 'c-2'].map((customer) =>
    Buffer.from(JSON.stringify({ customer, acquiringBankSettlementReference: 1 })),
  )
  await createTopic(client, { name: LONG_TOPIC, values }).finally(() => client.close())
  const offsets = [{ topic: LONG_TOPIC, partition: 0, expectedOffset: null, offset: 1 }]
  await callLocal(
    page,
    'changes.apply',
    toResetInput({ connectionId: LOCAL_CONNECTION_ID, groupId: LONG_GROUP, offsets, reason: 'Test' }),
  )
  await openScreen(page, TOPIC_PAGE)
  await openInspector(page, 'c-1')
  await page.locator('.page-tab--active > .page-tab-close').click()
}
