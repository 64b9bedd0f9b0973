/** The forms for topics, records and consumer groups. */
import {
  avroRecord,
  closeStagedChanges,
  group,
  removeConnections,
  saveConnection,
  topic,
  waitForJobs,
} from '../objects.ts'
import { chooseFile, fill, findCell, inRowMenu, press, type Recipes, type Step, write } from '../recipe.ts'

const APPLY = 'changes.apply'
const ON_TOPIC = { setUp: [topic()], route: 'topics/$' }
const ON_GROUP = { setUp: [topic(), group], route: 'groups/$' }
const PRODUCING = { setUp: [topic()], route: 'topics/$?tab=messages&produce=true' }
const TWO_TOPICS = { setUp: [topic('$a'), topic('$b')], route: 'topics?q=$' }
const SELECT_ALL = 'checkbox:Select all*'
const SEND_ONE = [write('1'), 'Send*', 'Sent 1']
const SAVE_VIEW = ['Views > Save as a new view', fill('Name', '$'), 'Save view']
const DECODE = ['Options*', 'combobox:Decode values as']
const COPY_TO_TOPIC: Step = (bench) =>
  bench.page
    .getByPlaceholder('Existing or new')
    .fill(bench.expand('$copy'))
    .then(() => bench.page.keyboard.press('Tab'))

const deadLetter: Step = ({ stock, name }) =>
  stock.createTopic(`${name}.dlq`, [{ value: '{"id":3}', headers: { 'original.topic': name } }])
const DEAD_LETTERS = { setUp: [topic(), deadLetter], route: 'topics/$.dlq/dead-letters' }

export const RECORD_RECIPES: Recipes = {
  'topics/create-topic': {
    route: 'topics',
    open: ['New topic'],
    values: { Name: '$' },
    sends: APPLY,
    changes: '+ topic $',
  },
  'topics/add-partitions': {
    ...ON_TOPIC,
    open: ['Topic actions > Add partitions'],
    sends: APPLY,
    changes: '+ offsets $/1 0-0',
  },
  'topics/delete-records': {
    ...ON_TOPIC,
    open: ['Topic actions > Delete all records'],
    sends: APPLY,
    changes: '+ offsets $/0 2-2',
  },
  'topics/delete-topics': {
    ...ON_TOPIC,
    open: ['Topic actions > Delete topic'],
    sends: APPLY,
    changes: '- topic $',
  },
  'topics/delete-topics-result': {
    ...ON_TOPIC,
    open: [
      'Topic actions > Delete topic',
      ({ page }) => page.getByRole('dialog').getByText('Looking for groups').waitFor({ state: 'hidden' }),
      // The dialog refuses to delete another topic of the same name.
      ({ stock, name }) => stock.deleteTopic(name),
      topic(),
      ({ page, name }) => page.getByLabel(`Type ${name} to confirm`).fill(name),
      'Delete topic',
    ],
  },
  'topics/change-config': {
    ...TWO_TOPICS,
    prepare: [(bench) => findCell(bench, '$b').waitFor(), SELECT_ALL],
    open: ['Change configuration…'],
    values: { Value: '3500' },
    sends: 'changes.stage',
    tearDown: [closeStagedChanges],
  },
  'changes/config-row': {
    ...ON_TOPIC,
    route: 'topics/$?tab=configuration&config=retention',
    open: ['Edit retention.ms*'],
    values: { 'retention.ms': '30 d' },
    submit: 'Save',
    sends: APPLY,
    changes: '+ config $ retention.ms=2592000000',
  },
  'changes/confirmation': {
    setUp: [topic()],
    route: async (bench) =>
      `/c/${await saveConnection(bench, { guard: 'typed' })}/topics/${bench.name}?tab=configuration&config=retention`,
    open: ['Edit retention.ms*', fill('retention.ms', '30 d'), 'Save'],
    sends: APPLY,
    changes: '+ config $ retention.ms=2592000000',
    tearDown: [removeConnections],
  },
  'messages/produce-one': {
    ...PRODUCING,
    values: { Key: 'key-1', Value: '{"id":3}' },
    submit: 'Send*',
    sends: 'producing.send',
    changes: '+ offsets $/0 0-3',
  },
  'messages/produce-many': {
    ...PRODUCING,
    prepare: ['radio:Many'],
    values: { Total: '100', 'Records/s': '500', Value: '{"id":3}' },
    submit: 'Start*',
    sends: 'producing.startRun',
    changes: '+ offsets $/0 0-102',
  },
  'messages/name-record': {
    ...PRODUCING,
    prepare: SEND_ONE,
    open: ['Keep with a name'],
    values: { 'Name of the record': '$' },
  },
  'messages/remove-the-named-record': {
    ...PRODUCING,
    prepare: [...SEND_ONE, 'Keep with a name', fill('Name of the record', '$'), 'Keep'],
    open: ['Remove $'],
  },
  'messages/replace-your-draft': {
    ...PRODUCING,
    prepare: [write('1')],
    open: [inRowMenu('2', 'Edit as new')],
  },
  'messages/range': {
    ...ON_TOPIC,
    open: [({ page }) => page.getByTitle('The part of the topic that is read').click()],
    values: { From: '2 h ago' },
  },
  'messages/decoder': { ...ON_TOPIC, open: [...DECODE, 'option:Your decoder*'] },
  'messages/schema-files': {
    ...ON_TOPIC,
    open: [
      ...DECODE,
      'option:Avro (.avsc*',
      chooseFile('order.avsc', avroRecord()),
      'combobox:Type',
      press('Tab'),
    ],
  },
  'messages/export': {
    ...ON_TOPIC,
    open: ['Export'],
    values: { Folder: '~' },
    sends: 'copy.export',
  },
  'messages/export-topics': {
    ...TWO_TOPICS,
    prepare: [(bench) => findCell(bench, '$b').waitFor(), SELECT_ALL, 'Read together'],
    open: ['Export'],
    values: { Folder: '~' },
    sends: 'messages.export',
  },
  'messages/name-view': {
    ...ON_TOPIC,
    open: ['Views > Save as a new view'],
    values: { Name: '$' },
    sends: 'views.save',
  },
  'messages/delete-view': {
    ...ON_TOPIC,
    prepare: SAVE_VIEW,
    open: [
      ({ page }) => page.getByRole('dialog').waitFor({ state: 'hidden' }),
      ({ page }) => page.getByTitle('Saved views').click(),
      'menuitem:Delete…',
    ],
    sends: 'views.remove',
  },
  'messages/the-views-are-unchanged': {
    ...ON_TOPIC,
    open: [
      ({ page }) =>
        page
          .locator('input[accept=".json"]')
          .setInputFiles({ name: 'view.json', mimeType: 'text/plain', buffer: Buffer.from('no view') }),
    ],
  },
  'records/compare-records': {
    setUp: [topic('$', ['first', 'second'])],
    route: 'topics/$',
    open: [inRowMenu('first', 'Select for comparison'), inRowMenu('second', 'Compare with')],
  },
  // The third offset is the marker of the copy's transaction.
  'copy/new-copy': {
    ...ON_TOPIC,
    prepare: ['Copy records', COPY_TO_TOPIC],
    submit: 'Start copying',
    sends: 'copy.start',
    changes: '+ offsets $copy/0 0-3',
    tearDown: [waitForJobs],
  },
  'copy/cancel-the-copy': {
    setUp: [
      topic(
        '$',
        Array.from({ length: 2_000 }, () => '1'),
      ),
    ],
    route: 'topics/$',
    prepare: [
      'Copy records',
      COPY_TO_TOPIC,
      'radio:At most',
      fill('Records per second', '1'),
      press('Tab'),
      'Start copying',
      'Pause',
      ({ page }) => page.getByRole('button', { name: 'Resume' }).waitFor(),
    ],
    open: ['Copy actions > Cancel the copy'],
    sends: 'copy.control',
    isStop: true,
  },
  'dead-letters/dead-letter-headers': {
    ...DEAD_LETTERS,
    open: ['Headers…'],
    values: { 'Header with the cause': 'cause' },
  },
  'dead-letters/send-back': {
    ...DEAD_LETTERS,
    open: ['Send back 1…'],
    sends: 'recovery.sendBack',
    stopText: 'Stopped. Nothing was sent.',
    changes: '+ offsets $/0 0-3',
  },
  'dead-letters/send-back-progress': {
    ...DEAD_LETTERS,
    open: ['Send back 1…', 'Send back'],
    // The dialog stays open only if it has something to report.
    mocks: {
      'recovery.sendBack': () => ({
        planChange: null,
        sentCount: 1,
        caveats: [],
        failures: [],
        storageProblem: 'The disk is full.',
      }),
    },
  },
  'groups/new-group': { route: 'groups', open: ['New group'], values: { 'Group id': '$' } },
  'groups/delete-group': {
    ...ON_GROUP,
    open: ['Group actions > Delete group'],
    sends: 'groups.delete',
    changes: '- group $ $/0 1',
  },
  'groups/group-change': {
    ...ON_GROUP,
    open: [inRowMenu('$', 'Delete offsets of this topic')],
    sends: 'offsets.deleteTopicOffsets',
    changes: '- group $ $/0 1',
  },
  'groups/offset-reset': {
    ...ON_GROUP,
    route: 'groups/$?view=reset',
    open: ['radio:Offset'],
    values: { Offset: '2' },
    submit: 'Apply',
    sends: APPLY,
    changes: '+ group $ $/0 2',
  },
  'groups/skip': {
    setUp: [topic('$', ['{"id":1}', '{"id":', '{"id":3}', '{"id":4}']), group],
    route: 'groups/$?tab=stuck',
    open: ['Skip this record…'],
    sends: 'recovery.skipRecord',
    changes: '+ offsets $.dead-letters/0 0-1',
  },
  'reproduce/start': {
    ...ON_GROUP,
    route: 'groups/$?dialog=reproduce',
    values: { File: '~/$.loupe' },
    sends: 'exactCopy.start',
    tearDown: [waitForJobs],
  },
  'reproduce/reproduce-result': {
    ...ON_GROUP,
    route: 'groups/$?dialog=reproduce',
    open: [fill('File', '~/$.loupe'), 'Save the file'],
    tearDown: [waitForJobs],
  },
  'clients/audit': {
    setUp: [topic('$a'), topic('$b')],
    route: 'clients?view=audit',
    values: { 'Input topics': '$a', 'Output topics': '$b', Match: 'id' },
  },
}
