/** The forms for settings, connections, metrics, clients and configuration files, and then those that need a secured cluster. */
import fs from 'node:fs'
import http from 'node:http'
import type { Bench } from '../bench.ts'
import { apply, closeStagedChanges, file, removeConnections, saveConnection, topic } from '../objects.ts'
import { fill, inRowMenu, press, type Recipes, type Step } from '../recipe.ts'

const APPLY = 'changes.apply'
const WITH_CONNECTION = { setUp: [saveConnection], route: '/settings', tearDown: [removeConnections] }
const USER_FILE =
  'apiVersion: kafka.strimzi.io/v1\nkind: KafkaUser\nmetadata:\n  name: $\nspec:\n  authentication: {type: scram-sha-512}\n'
const waitForFile: Step = ({ page, name }) => page.locator('.view-lines:visible', { hasText: name }).waitFor()
const WITH_FILE = {
  setUp: [file('~/$.yaml', USER_FILE)],
  route: 'configuration',
  prepare: ['Open file or folder', fill('Path', '~/$.yaml'), 'Open', waitForFile],
}
const editFile: Step = async ({ page }) => {
  await page.getByRole('textbox', { name: 'Configuration file' }).focus()
  await page.keyboard.press('ControlOrMeta+End')
  await page.keyboard.insertText('# edited')
}
const EDITED_FILE = { ...WITH_FILE, prepare: [...WITH_FILE.prepare, editFile] }

/** Leaves a finding, because the producer does not wait for all replicas. */
const hastyClient: Step = ({ stock, name }) =>
  stock.produce({ topic: name, acks: 1, messages: [{ value: name }] }, name)
const ON_CLIENT = { setUp: [topic(), hastyClient], route: 'clients/$' }

const exportConnection: Step = async (bench) => {
  const connectionId = await saveConnection(bench)
  const { filePath } = await bench.client.connections.export({ folder: bench.dataDirectory, passphrase: '' })
  fs.renameSync(filePath, bench.expand('~/$.json'))
  await bench.client.connections.remove({ connectionId })
}

/** Answers as a webhook. */
const receiver = http.createServer((_, response) => response.end()).unref()
const listen: Step = async () => {
  if (!receiver.listening) await new Promise<void>((resolve) => receiver.listen(0, '127.0.0.1', resolve))
}
const readReceiverUrl = () => {
  const address = receiver.address()
  return `http://127.0.0.1:${typeof address === 'object' ? address?.port : ''}/`
}

let endpointUrl = ''
const findEndpoint: Step = async ({ client }) => {
  const { endpoints } = await client.metrics.status({ connectionId: 'local' })
  endpointUrl = endpoints.find(({ node }) => node === '1')?.url ?? ''
}

const remote = (route: string) => async (bench: Bench) => `/c/${await saveConnection(bench)}/${route}`

export const ADMINISTRATION_RECIPES: Recipes = {
  'shell/keyboard-shortcuts': { route: 'topics', open: ['Help > Keyboard shortcuts'] },
  'settings/settings': {
    route: '/settings',
    values: { Brokers: '5', 'Records per scan': '3500', 'Memory for remote records, in MiB': '350' },
    saves: [{ localBrokerCount: 5 }, { scanLimit: 3_500 }, { keptRecordsMib: 350 }],
  },
  'settings/masking-rules': { route: '/settings', open: ['Rules…'], sends: 'settings.update' },
  'settings/export-connections': {
    ...WITH_CONNECTION,
    open: ['Export…'],
    values: { Folder: '~' },
    sends: 'connections.export',
  },
  'settings/connections-exported': {
    ...WITH_CONNECTION,
    open: ['Export…', fill('Folder', '~'), 'Export without passwords'],
  },
  'settings/import-connections': {
    ...WITH_CONNECTION,
    setUp: [exportConnection],
    open: [
      'Import…',
      (bench) => bench.page.locator('input[type=file]').setInputFiles(bench.expand('~/$.json')),
      ({ page }) => page.getByRole('button', { name: 'Add 1 connection' }).waitFor(),
    ],
    sends: 'connections.import',
  },
  'connections/connection': {
    route: '/settings',
    open: ['Add connection'],
    values: { 'Bootstrap servers': ({ stock }) => stock.bootstrapServers, Name: '$' },
    sends: 'connections.save',
    tearDown: [removeConnections],
  },
  'metrics/rule': {
    route: 'metrics?view=alerts',
    open: ['New rule'],
    values: { 'Threshold (records)': '3500', Name: '$' },
    sends: 'metrics.saveRule',
  },
  'metrics/webhook': {
    setUp: [listen, ({ client }) => client.metrics.setWebhook({ connectionId: 'local', url: null })],
    route: 'metrics?view=alerts',
    open: ['Add webhook'],
    values: { Address: readReceiverUrl },
    sends: 'metrics.setWebhook',
  },
  'metrics/metrics-endpoints': {
    setUp: [findEndpoint],
    route: remote('metrics?view=alerts'),
    open: ['More actions > Metrics endpoints'],
    values: { 'Broker id or node name': '1', Address: () => endpointUrl },
    sends: 'metrics.addEndpoint',
    tearDown: [removeConnections],
  },
  'charts/time-series-table': {
    route: 'overview',
    open: [
      ({ page }) =>
        page
          .getByRole('button', { name: /as a table$/ })
          .first()
          .click(),
    ],
  },
  'clients/derive-acls': { ...ON_CLIENT, open: ['Derive ACLs'], sends: 'download' },
  'clients/assign-to-an-application': {
    ...ON_CLIENT,
    open: ['tab:Details', 'Join or rename…'],
    values: { Application: '$b' },
    sends: 'clients.assign',
  },
  'clients/accept-the-muted-findings': {
    ...ON_CLIENT,
    prepare: ['Mute'],
    open: ['Accept the muted for CI…', ({ page }) => page.getByPlaceholder('Why it is fine').fill('A test')],
    sends: 'download',
  },
  'clients/fault-rule': {
    route: 'clients?view=faults',
    values: { Topic: '$' },
    submit: 'Add rule',
    sends: 'clients.addRule',
  },
  'configuration/open-file-or-folder': {
    ...WITH_FILE,
    prepare: [],
    open: ['Open file or folder'],
    values: { Path: '~/$.yaml' },
  },
  'configuration/file-editor': { ...EDITED_FILE, submit: 'Save', sends: 'configFiles.save' },
  'configuration/discard-draft': { ...EDITED_FILE, open: ['Discard edits'] },
  'configuration/stage-changes': {
    ...WITH_FILE,
    open: ['Stage 1 change', ({ page }) => page.getByRole('dialog').locator('input').fill('secret')],
    sends: 'changes.stage',
    tearDown: [closeStagedChanges],
  },
  'configuration/export': { setUp: [topic()], route: 'configuration', open: ['Export cluster'] },
}

export async function secureCluster(bench: Bench): Promise<void> {
  if ((await bench.waitForCluster()).settings.isSecured) return
  await bench.client.localCluster.secure({ isSecured: true })
  await bench.connectStock()
}

const ACL = {
  principal: 'User:$',
  host: '*',
  permission: 'ALLOW',
  operation: 'READ',
  resourceType: 'TOPIC',
  pattern: 'LITERAL',
  resourceName: '$',
} as const
const READS = 'acl User:$ READ TOPIC $'
const ROLE = {
  permissions: { TOPIC: ['READ' as const] },
  bindings: [{ principal: 'User:$', patterns: { TOPIC: ['$'] } }],
}

export const ACCESS_RECIPES: Recipes = {
  'acls/new-acls': {
    route: 'acls?view=acls',
    open: ['New ACLs'],
    values: { Principal: 'User:$', Topics: '$' },
    sends: APPLY,
    changes: '+ acl User:$ WRITE TOPIC $',
  },
  'acls/import-acls': {
    route: 'acls?view=acls',
    open: ['Import and export > Import'],
    values: {
      'CSV with a header, JSON or kafka-acls commands':
        'kafka-acls.sh --add --allow-principal User:$ --operation Read --topic $',
    },
    sends: APPLY,
    changes: `+ ${READS}`,
  },
  'acls/add-acl': {
    route: 'acls?view=acls',
    prepare: [fill('Principal', 'User:$'), fill('Name of the resource', '$'), press('Tab')],
    open: ['Allow this…'],
    sends: APPLY,
    changes: `+ ${READS}`,
  },
  'acls/delete-acls': {
    setUp: [apply({ type: 'createAcl', acl: ACL })],
    route: 'acls?view=acls&q=$',
    open: [inRowMenu('Read', 'Delete')],
    sends: APPLY,
    changes: `- ${READS}`,
  },
  'acls/role': {
    route: 'acls?view=roles',
    open: ['New role'],
    values: { Name: '$', Principal: 'User:$', Topics: '$', Groups: '$' },
    sends: APPLY,
    changes: `+ ${READS}`,
  },
  'acls/delete-role': {
    setUp: [apply({ type: 'role', role: '$', definition: ROLE })],
    route: 'acls?view=roles',
    open: ['Actions for $ > Delete'],
    sends: APPLY,
    changes: `- ${READS}`,
  },
  'acls/password': {
    route: 'acls?view=users',
    open: ['New user'],
    values: { Name: '$', Password: 'secret' },
    sends: APPLY,
  },
  'acls/delete-user': {
    setUp: [apply({ type: 'setPassword', user: '$', mechanism: 'SCRAM-SHA-512', password: 'secret' })],
    route: 'acls?view=users',
    open: ['Actions for $ > Delete'],
    sends: APPLY,
  },
  'acls/quota': {
    route: 'acls?view=quotas',
    open: ['New quota'],
    values: { User: '$', Produce: '50 MiB' },
    sends: APPLY,
  },
  'acls/remove-quotas': {
    setUp: [apply({ type: 'quota', entity: { user: '$' }, quota: 'producer_byte_rate', value: 1_024 })],
    route: 'acls?view=quotas',
    open: ['Actions for user $ > Remove'],
    sends: APPLY,
  },
}
