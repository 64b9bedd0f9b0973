import { describeError, fieldsOf } from '#broker/base'
import { Caveats, lacksNothing, mergeCaveats } from '#contract/caveat'
import { listChoices } from '#contract/errors'
import { watchCaveats } from '../watch-caveats.ts'
import type { Tool, ToolContext } from './tool.ts'

/** Runs a tool, and adds the caveats of all its calls  to the result. They also decide `isComplete`. */
export async function runTool(tool: Tool, input: unknown, context: ToolContext): Promise<object> {
  const { client, listCaveats } = watchCaveats(context.backend.client)
  const { caveats: ownCaveats, ...result } = fieldsOf(
    await tool.run(input, { ...context, backend: { ...context.backend, client } }),
  )
  const caveats = mergeCaveats([...listCaveats(), ...(Caveats.safeParse(ownCaveats).data ?? [])])
  return {
    ...(caveats.length > 0 && { caveats }),
    ...result,
    ...(result['isComplete'] === true && { isComplete: lacksNothing(caveats) }),
  }
}

/** Returns the result of a tool that has failed. Each choice of a refusal has the arguments to add to the same call. */
export function describeToolError(error: unknown): object {
  const choices = listChoices(error).map(({ label, option, value }) => ({
    label,
    arguments: { [option]: value },
  }))
  return { error: describeError(error), ...(choices.length > 0 && { choices }) }
}
