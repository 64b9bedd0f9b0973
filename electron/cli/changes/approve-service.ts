/** Applies the write protection of saved connections to the commands that run a service. The user confirms its start. */
import { silentLogger } from '#broker/base'
import { findStrictestProfile } from '#logic/connections/strictest-profile'
import { parseDataDirectoryOption } from '../../flags/options.ts'
import { defaultDataDirectory } from '../../platform/data-directory.ts'
import type { Call } from '../call.ts'
import { DATA_DIRECTORY_FLAGS, listFlag, switchFlag } from '../flags.ts'
import { confirmPlan } from './confirm-plan.ts'

export const SERVICE_FLAGS = {
  yes: { ...switchFlag('start without asking, if a saved connection protects the cluster'), short: 'y' },
  confirm: listFlag('NAME', 'like --yes, for a connection that requires you to type its name'),
  ...DATA_DIRECTORY_FLAGS,
}

interface Write {
  readonly bootstrapServers: string
  readonly action: string
  /** True if the service has a mode in which it changes nothing. */
  readonly canRunReadOnly?: boolean
}

/** @throws AppError with code `read-only` or `confirmation-required`. */
export async function approveService(
  { flags, terminal }: Call<typeof SERVICE_FLAGS>,
  writes: readonly Write[],
): Promise<{ readonly isReadOnly: boolean }> {
  const { ProfileStore } = await import('../../store/profile-store.ts') // other commands do not need it at their start
  const profiles = new ProfileStore(
    parseDataDirectoryOption(flags['data-dir'], defaultDataDirectory),
    silentLogger,
  ).all()
  let isReadOnly = false
  for (const connection of profiles) {
    const { name, guard } = connection
    const ownWrites = writes.filter(
      ({ bootstrapServers }) => findStrictestProfile(profiles, bootstrapServers) === connection,
    )
    if (guard === 'open' || ownWrites.length === 0) continue
    if (guard === 'readOnly' && ownWrites.every(({ canRunReadOnly }) => canRunReadOnly)) {
      terminal.note(`${name} is read-only, so this server refuses all changes.`)
      isReadOnly = true
      continue
    }
    const confirm = flags.confirm.find((text) => text === name)
    await confirmPlan(
      {
        terminal,
        connection,
        flags: { ...flags, confirm, 'dry-run': false, format: 'table', spreadsheet: false },
      },
      { rows: ownWrites.map(({ action }) => ({ action })), objectName: name },
    )
  }
  return { isReadOnly }
}
