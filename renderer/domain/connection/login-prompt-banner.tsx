import { useAction } from '../../bridge/actions/use-action.ts'
import { useContractStream } from '../../bridge/contract-requests.ts'
import { useLatest } from '../../bridge/use-stream.ts'
import { Button } from '../../ui/button.tsx'
import { CopyButton } from '../../ui/copy-button.tsx'
import { Notice } from '../../ui/notice.tsx'
import './login-prompt-banner.css'

/** Shows what a login program prints while it waits for the user, such as a device code. */
export function LoginPromptBanner() {
  const { latest: prompts = [] } = useLatest(useContractStream('system.watchLoginPrompts', {}))
  const cancel = useAction({ run: ({ client }, id: string) => client.system.cancelLogin({ id }) })
  return prompts.map(({ id, program, text }) => (
    <Notice key={id} role="alert">
      <span className="fill login-prompt">
        <strong>{program} is waiting:</strong> {text}
      </span>
      <CopyButton text={text} what="the text" />
      <Button isSmall onClick={() => cancel.mutate(id)}>
        Cancel the login
      </Button>
    </Notice>
  ))
}
