import { ArrowLeft, Undo2 } from 'lucide-react'
import { Button, IconButton } from '../../ui/button.tsx'
import { PageHeader } from '../../ui/layout/page-header.tsx'
import type { Reset } from './use-reset.ts'

export interface ResetHeaderProps {
  readonly groupId: string
  readonly memberCount: number
  readonly reset: Reset
  readonly onLeave: () => void
}

export function ResetHeader({ groupId, memberCount, reset, onLeave }: ResetHeaderProps) {
  const { applied, clearResult } = reset
  const isWaiting = applied === null && reset.membersToWaitFor !== null
  const close = () => {
    if (applied !== null) clearResult()
    reset.cancel(onLeave)
  }
  return (
    <PageHeader
      back={
        <IconButton
          label={isWaiting ? 'Stop the reset, and go back' : 'Back to the group'}
          icon={<ArrowLeft size={15} />}
          shortcut="Esc"
          onClick={() => reset.cancel(onLeave)}
        />
      }
      title={
        <span className="reset-title">
          <span className="page-title--data">{groupId}</span> <span className="muted">/</span> Reset offsets
        </span>
      }
      actions={
        <>
          <Button variant="quiet" onClick={close}>
            {applied === null ? 'Cancel' : 'Close'}
          </Button>
          {isWaiting && <Button onClick={onLeave}>Wait in the background</Button>}
          <MainAction reset={reset} memberCount={memberCount} />
        </>
      }
    />
  )
}

function MainAction({ reset, memberCount }: Pick<ResetHeaderProps, 'reset' | 'memberCount'>) {
  const { applied, membersToWaitFor, isBusy, disabledReason } = reset
  if (applied !== null)
    return (
      <Button
        icon={<Undo2 size={13} />}
        isBusy={isBusy}
        disabledReason={
          memberCount > 0 ? 'Kafka rejects offset changes while the group has members.' : disabledReason
        }
        onClick={reset.undo}
      >
        Undo
      </Button>
    )
  if (membersToWaitFor !== null)
    return (
      <Button disabledReason={null} onClick={reset.stopWaiting}>
        Stop waiting
      </Button>
    )
  const hasMembers = memberCount > 0
  return (
    <Button
      variant="primary"
      isBusy={isBusy}
      disabledReason={disabledReason}
      onClick={hasMembers ? reset.applyWhenEmpty : reset.apply}
    >
      {hasMembers ? 'Apply when empty' : 'Apply'}
    </Button>
  )
}
