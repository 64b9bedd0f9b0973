/** Waits for demo topics, which are created shortly after the cluster starts. */
import { expect } from '@playwright/test'
import { metadata } from '#broker/protocol/generated/metadata'
import type { RawClient } from '../../clients/raw-client.ts'

/** Waits until the topic exists and resolves with its id. */
export async function waitForDemoTopic(client: RawClient, name: string): Promise<string> {
  let topicId = ''
  await expect
    .poll(async () => {
      const { topics } = await client.call(
        metadata,
        { topics: [{ name }], allowAutoTopicCreation: false },
        12,
      )
      topicId = topics[0]?.topicId ?? ''
      return topics[0]?.errorCode
    })
    .toBe(0)
  return topicId
}
