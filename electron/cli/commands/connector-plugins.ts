/** `loupe connectors add-plugin` and `remove-plugin`. They work with and without a running cluster. */
import path from 'node:path'
import { describeError } from '#broker/base'
import { formatBytes } from '#broker/data'
import { AppError } from '#contract/errors'
import { javaFolderOf } from '../../flags/connect-flags.ts'
import { parseDataDirectoryOption } from '../../flags/options.ts'
import { defaultDataDirectory } from '../../platform/data-directory.ts'
import { plainCommand } from '../command.ts'
import { CHANGE_FLAGS, DATA_DIRECTORY_FLAGS, FORMAT_FLAGS, integerFlag, textFlag } from '../flags.ts'
import { printRows } from '../terminal/output.ts'

const folderOf = (option: string | undefined) =>
  javaFolderOf(parseDataDirectoryOption(option, defaultDataDirectory))
const refuse = (cause: unknown) =>
  Promise.reject(new AppError('invalid-input', describeError(cause), { cause }))

export const addPlugin = plainCommand({
  usage: 'add-plugin <source>',
  summary: 'add a Java plugin from a zip, a jar, a folder or Maven coordinates',
  examples: [
    'connectors add-plugin org.mongodb.kafka:mongo-kafka-connect:2.0.1',
    'connectors add-plugin ojdbc11.jar --to jdbc-connector.zip',
  ],
  flags: {
    to: textFlag('PLUGIN', 'add the jars to this plugin, named by its source or a class'),
    repository: textFlag('URL', 'an additional Maven repository to search, besides Maven Central'),
    'java-home': textFlag('DIR', 'from now on, use this Java installation (default: JAVA_HOME, or the PATH)'),
    'kafka-home': textFlag(
      'DIR',
      'from now on, use this Apache Kafka 4 installation instead of downloading it',
    ),
    'heap-mb': integerFlag('from now on, give the Java worker this much heap (default: 1024)', {
      min: 128,
      max: 262_144,
    }),
    yes: CHANGE_FLAGS.yes,
    ...FORMAT_FLAGS,
    ...DATA_DIRECTORY_FLAGS,
  },
  run: async (call) => {
    const { flags, terminal } = call
    const { addJavaPlugin, JavaFolder } = await import('#broker/ecosystem/connect/index') // it loads the Kafka client
    const folder = new JavaFolder(folderOf(flags['data-dir']), {
      javaHome: flags['java-home'] && path.resolve(flags['java-home']),
      kafkaHome: flags['kafka-home'] && path.resolve(flags['kafka-home']),
      heapMb: flags['heap-mb'],
    })
    if (folder.missingBytes > 0 && !flags.yes) {
      const notice = `The first plugin also downloads Kafka Connect (${formatBytes(folder.missingBytes)}).`
      if (!terminal.canAsk || !/^y(es)?$/i.test(await terminal.ask(`${notice} Continue? [y/N] `)))
        throw new AppError(
          'confirmation-required',
          `Nothing was changed. ${notice} Pass --yes, or --kafka-home.`,
        )
    }
    const options = {
      extending: flags.to,
      repository: flags.repository,
      signal: terminal.signal,
      onStep: (text: string) => terminal.note(text),
    }
    const { source, classes } = await addJavaPlugin(folder, call.args[0] ?? '', options).catch(refuse)
    folder.saveSettings()
    return printRows(
      call,
      ['plugin', 'type', 'class'],
      classes.map(({ name, type }) => ({ plugin: source, type, class: name })),
    )
  },
})

export const removePlugin = plainCommand({
  usage: 'remove-plugin <plugin>',
  summary: 'remove a Java plugin, named by its source or a class; its connectors fail and keep their offsets',
  examples: ['connectors remove-plugin org.mongodb.kafka:mongo-kafka-connect:2.0.1'],
  flags: DATA_DIRECTORY_FLAGS,
  run: async ({ flags, args: [name = ''], terminal }) => {
    const { JavaFolder } = await import('#broker/ecosystem/connect/index')
    const folder = new JavaFolder(folderOf(flags['data-dir']))
    const remove = async () => folder.removePlugin(folder.requirePlugin(name))
    await remove().catch(refuse)
    terminal.note(`Removed ${name}.`)
  },
})
