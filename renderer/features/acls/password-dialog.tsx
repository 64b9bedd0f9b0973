import { useState } from 'react'
import { ScramMechanism, type ScramUser } from '#contract/kafka/users'
import { ChangeDialog } from '../../domain/changes/change-dialog.tsx'
import { Button } from '../../ui/button.tsx'
import { CopyButton } from '../../ui/copy-button.tsx'
import { SelectField } from '../../ui/fields/select-field.tsx'
import { TextField } from '../../ui/fields/text-field.tsx'

export interface PasswordDialogProps {
  /** The user whose password changes, or null to add a user. */
  readonly user: ScramUser | null
  /** The existing users. */
  readonly users: readonly ScramUser[]
  readonly onClose: () => void
}

/** Adds a user, or changes the password of a user. */
export function PasswordDialog({ user, users, onClose }: PasswordDialogProps) {
  const [typedName, setTypedName] = useState('')
  const [choice, setChoice] = useState<ScramMechanism | 'both'>(
    (user?.mechanisms.length ?? 0) > 1 ? 'both' : (user?.mechanisms[0] ?? 'SCRAM-SHA-512'),
  )
  const mechanisms = choice === 'both' ? ScramMechanism.options : [choice]
  const [password, setPassword] = useState('')
  const name = user?.name ?? typedName.trim()
  const title = user === null ? 'Add user' : 'Change password'
  const isNameTaken = user === null && users.some((existingUser) => existingUser.name === name)
  const missingInputMessage = name === '' ? 'Enter a name.' : password === '' ? 'Enter a password.' : null
  const problem = isNameTaken
    ? `${name} already exists. Select “Change password” in its menu.`
    : missingInputMessage
  const changes = mechanisms.map(
    (mechanism) => ({ type: 'setPassword', user: name, mechanism, password }) as const,
  )
  return (
    <ChangeDialog
      name="acls/password"
      title={title}
      confirmLabel={title}
      changes={problem === null ? changes : []}
      draftChanges={problem === null || user !== null ? changes : []}
      problem={problem}
      onClose={onClose}
    >
      {user === null ? (
        <TextField
          label="Name"
          placeholder="billing"
          isData
          autoFocus
          maxLength={1_000}
          value={typedName}
          onChange={setTypedName}
        />
      ) : (
        <p className="secondary">
          Clients that authenticate as <span className="mono">{name}</span> need the new password the next
          time they connect. You cannot undo this change, because Loupe cannot read the old password from
          Kafka.
        </p>
      )}
      <SelectField
        label="Mechanism"
        value={choice}
        onChange={setChoice}
        options={[
          ...ScramMechanism.options.map((value) => ({ value, label: value })),
          { value: 'both', label: 'Both' },
        ]}
      />
      <TextField
        label="Password"
        help="Loupe does not store the password. The cluster stores only a hash."
        isSecret
        autoFocus={user !== null}
        maxLength={1_000}
        value={password}
        onChange={setPassword}
      />
      <div className="row">
        <Button isSmall onClick={() => setPassword(crypto.randomUUID())}>
          Generate
        </Button>
        {password !== '' && <CopyButton isSmall text={password} what="password" />}
      </div>
    </ChangeDialog>
  )
}
