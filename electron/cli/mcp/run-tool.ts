import { describeError } from '#broker/base/logger'
import { fieldsOf } from '#broker/base/objects'
import { Caveats, incomplete, lacksNothing, mergeCaveats } from '#contract/caveat'
import { listChoices } from '#contract/errors'
import { Gaps } from '#contract/gaps'
import { watchCaveats } from '../watch-caveats.ts'
import type { Tool, ToolContext } from './tool.ts'

/** Runs a tool, and adds the caveats of all its calls and of its gaps to the result. They also decide `isComplete`. */
export async function runTool(tool: Tool, input: unknown, context: ToolContext): Promise<object> {
  const { client, listCaveats } = watchCaveats(context.backend.client)
  const { caveats: ownCaveats, ...result } = fieldsOf(
    await tool.run(input, { ...context, backend: { ...context.backend, client } }),
  )
  const caveats = mergeCaveats([
    ...listCaveats(),
    ...(Caveats.safeParse(ownCaveats).data ?? []),
    ...(Gaps.safeParse(result['gaps']).data ?? []).map(({ reason }) => incomplete('unknown', reason)),
  ])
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
