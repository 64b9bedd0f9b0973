import { AppError, type Choice, listChoices } from '#contract/errors'
import { Button } from '../../ui/button.tsx'
import { Notice } from '../../ui/notice.tsx'
import { errorMessage } from './describe-error.tsx'
import './failure-notice.css'

export interface FailureNoticeProps {
  readonly error: unknown
  /** Sets the option of a choice in the form. */
  readonly onChoose: (choice: Choice) => void
}

/** Shows why a request has failed. A refusal has a button for each of its choices. */
export function FailureNotice({ error, onChoose }: FailureNoticeProps) {
  const choices = listChoices(error)
  return (
    <Notice
      role="alert"
      tone={choices.length === 0 ? 'bad' : 'notice'}
      code={error instanceof AppError ? error.code : undefined}
    >
      <div className="failure-notice">
        <span>{errorMessage(error)}</span>
        {choices.map((choice) => (
          <Button key={choice.label} isSmall onClick={() => onChoose(choice)}>
            {choice.label}
          </Button>
        ))}
      </div>
    </Notice>
  )
}
