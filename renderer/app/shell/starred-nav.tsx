import { Bookmark, Star as StarIcon, Users, X } from 'lucide-react'
import type { Star } from '#contract/app/views'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { useOpenViewName, useStars, useViews } from '../../domain/views/use-views.ts'
import { cx } from '../../lib/cx.ts'
import { PageLink, useCurrentPage } from '../../navigation/navigation.tsx'
import { routes, type Target } from '../../navigation/routes.ts'
import { IconButton } from '../../ui/button.tsx'
import { Tooltip } from '../../ui/tooltip.tsx'
import './starred-nav.css'

const ICONS = { topic: <StarIcon />, group: <Users />, view: <Bookmark /> }

/** The starred topics, groups and views of the connection. A view follows its topic. */
export function StarredNav({ isCollapsed }: { readonly isCollapsed: boolean }) {
  const connectionId = useConnectionId()
  const { stars } = useViews()
  const { isStarred, toggle } = useStars()
  const { params } = useCurrentPage()
  const [viewName] = useOpenViewName()
  if (stars.length === 0) return null
  const isNested = (star: Star) => star.kind === 'view' && isStarred({ kind: 'topic', name: star.topic })
  const viewsOf = ({ kind, name }: Star) =>
    stars.filter((star) => kind === 'topic' && star.kind === 'view' && star.topic === name)
  const topic = params['topic']
  const openView = stars.find(
    (star) => star.kind === 'view' && star.topic === topic && star.name === viewName,
  )
  const isCurrent = (star: Star) =>
    star.kind === 'group'
      ? params['groupId'] === star.name
      : openView
        ? star === openView
        : star.kind === 'topic' && star.name === topic
  return (
    <div role="group" aria-label="Starred">
      {isCollapsed ? (
        <div className="side-line" />
      ) : (
        <div className="side-caption" aria-hidden="true">
          Starred
        </div>
      )}
      <ul>
        {stars
          .filter((star) => !isNested(star))
          .flatMap((star) => [star, ...viewsOf(star)])
          .map((star) => {
            const label =
              star.kind === 'view' ? `${star.name}, a view of ${star.topic}` : `${star.name}, a ${star.kind}`
            return (
              <li
                key={label}
                className={cx('starred-item', isNested(star) && !isCollapsed && 'starred-item--nested')}
              >
                <Tooltip label={label}>
                  <PageLink
                    className="side-link"
                    aria-label={label}
                    aria-current={isCurrent(star) ? 'page' : undefined}
                    to={linkOf(star, connectionId)}
                    keepsTabState
                  >
                    {ICONS[star.kind]}
                    <span className="side-label truncate">{star.name}</span>
                  </PageLink>
                </Tooltip>
                {!isCollapsed && (
                  <IconButton
                    isSmall
                    label={`Remove the star of ${star.name}`}
                    icon={<X size={12} />}
                    onClick={() => toggle(star)}
                  />
                )}
              </li>
            )
          })}
      </ul>
    </div>
  )
}

function linkOf(star: Star, connectionId: string): Target {
  if (star.kind === 'view') return routes.savedView(connectionId, star)
  return star.kind === 'topic' ? routes.topic(connectionId, star.name) : routes.group(connectionId, star.name)
}
