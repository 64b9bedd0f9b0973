/**
 * The `views` service. Views and stars have their own file, because the workspace drops its oldest values when it is
 * full.
 */
import path from 'node:path'
import { z } from 'zod'
import type { Logger } from '#broker/base'
import type { AppServices } from '#contract'
import {
  isSameStar,
  isSameViewName,
  MAX_STARS,
  MAX_VIEWS,
  type SavedView,
  type Star,
  ViewsAndStars,
} from '#contract/app/views'
import { AppError } from '#contract/errors'
import { ConnectionId } from '#contract/values'
import { JsonStore } from '../../store/json-store.ts'

const StoredViews = z.record(z.string(), ViewsAndStars)
const NOTHING: ViewsAndStars = { views: [], stars: [] }

export function createViewsService(dataDirectory: string, logger: Logger): AppServices['views'] {
  let store: JsonStore<z.infer<typeof StoredViews>> | undefined
  const openStore = () =>
    (store ??= new JsonStore({
      file: path.join(dataDirectory, 'views.json'),
      schema: StoredViews,
      initialValue: {},
      migrations: [],
      logger,
    }))
  const read = (id: ConnectionId) => openStore().value[id] ?? NOTHING
  const update = async (id: ConnectionId, change: (current: ViewsAndStars) => ViewsAndStars) => {
    openStore().save({ ...openStore().value, [id]: change(read(id)) })
    return {}
  }
  return {
    list: async ({ connectionId }) => read(connectionId),
    ofTopic: async ({ topic }) =>
      Object.entries(openStore().value).flatMap(([id, { views }]) =>
        views
          .filter((view) => view.topic === topic)
          .map((view) => ({ connectionId: ConnectionId.parse(id), view })),
      ),
    save: ({ connectionId, view, replaces }) =>
      update(connectionId, (current) => withView(current, view, replaces)),
    remove: ({ connectionId, topic, name }) =>
      update(connectionId, ({ views, stars }) => ({
        views: views.filter((view) => view.topic !== topic || view.name !== name),
        stars: stars.filter((star) => !isSameStar(star, { kind: 'view', topic, name })),
      })),
    setStar: ({ connectionId, star, isStarred }) =>
      update(connectionId, ({ views, stars }) => {
        const otherStars = stars.filter((other) => !isSameStar(other, star))
        if (isStarred && otherStars.length >= MAX_STARS)
          throw new AppError(
            'invalid-input',
            `A connection can have at most ${MAX_STARS} stars. Remove one first.`,
          )
        return { views, stars: isStarred ? [...otherStars, star] : otherStars }
      }),
  }
}

function withView({ views, stars }: ViewsAndStars, view: SavedView, replaces: string | null): ViewsAndStars {
  const { topic, name } = view
  const otherViews = views.filter((other) => other.topic !== topic || other.name !== replaces)
  const namesake = otherViews.find((other) => other.topic === topic && isSameViewName(other.name, name))
  if (namesake !== undefined)
    throw new AppError(
      'invalid-input',
      `${topic} already has the view “${namesake.name}”. Choose another name.`,
    )
  if (otherViews.length >= MAX_VIEWS)
    throw new AppError('invalid-input', `A connection can have at most ${MAX_VIEWS} views. Delete one first.`)
  const rename = (star: Star): Star =>
    replaces !== null && isSameStar(star, { kind: 'view', topic, name: replaces }) ? { ...star, name } : star
  return {
    views: [...otherViews, view].sort(
      (left, right) => left.topic.localeCompare(right.topic) || left.name.localeCompare(right.name),
    ),
    stars: stars.map(rename),
  }
}
