/** `loupe users` */
import { AppError } from '#contract/errors'
import { UsageError } from '../../flags/options.ts'
import { applyChanges } from '../changes/confirm-plan.ts'
import { type CommandGroup, changeCommand, readCommand } from '../command.ts'
import { choiceFlag, textFlag } from '../flags.ts'
import { printRows } from '../terminal/output.ts'
import { readUserFile } from '../terminal/read-input.ts'

export const users: CommandGroup = {
  usage: 'users',
  summary: 'list, create and delete SCRAM users',
  commands: [
    readCommand({
      usage: 'list',
      summary: 'list the users and their mechanisms',
      examples: ['users list'],
      flags: {},
      run: async (call) => {
        const rows = await call.client.users.list({ connectionId: call.connectionId }, call.options)
        if (rows === null)
          throw new AppError('unsupported', 'Listing the users needs the Describe permission on the cluster.')
        await printRows(call, ['name', 'mechanisms'], rows)
      },
    }),
    changeCommand({
      usage: 'set-password <user>',
      summary: 'create a user, or change a password',
      examples: ['users set-password billing --password-file secret.txt'],
      flags: {
        'password-file': textFlag('FILE', 'the file with the password, or - for stdin'),
        mechanism: choiceFlag(
          'the only mechanism to set (default: SCRAM-SHA-512, and SCRAM-SHA-256 if the user already has it)',
          ['SCRAM-SHA-512', 'SCRAM-SHA-256'],
          undefined,
        ),
      },
      run: async (call) => {
        const { 'password-file': file, mechanism } = call.flags
        if (file === undefined) throw new UsageError('Pass --password-file.')
        const password = (await readUserFile(file, call.terminal)).replace(/(?<![\r\n])[\r\n]+$/, '')
        if (!/^.+$/.test(password))
          throw new UsageError(`${file} must contain only the password, on one line.`)
        const [user = ''] = call.args
        const rows = await call.client.users.list({ connectionId: call.connectionId }, call.options)
        const ownMechanisms = rows?.find(({ name }) => name === user)?.mechanisms ?? []
        // The old password would keep working with a mechanism that is left out.
        const mechanisms = mechanism
          ? [mechanism]
          : [...new Set(['SCRAM-SHA-512', ...ownMechanisms] as const)]
        return applyChanges(
          call,
          mechanisms.map((each) => ({ type: 'setPassword', user, mechanism: each, password })),
        )
      },
    }),
    changeCommand({
      usage: 'delete <user>',
      summary: 'delete the passwords of a user',
      examples: ['users delete billing'],
      flags: {},
      run: (call) => applyChanges(call, [{ type: 'deleteUser', user: call.args[0] ?? '' }]),
    }),
  ],
}
