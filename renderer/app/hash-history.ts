import { createBrowserHistory, type RouterHistory } from '@tanstack/react-router'

/**
 * Stores the URL of the page after `#`. TanStack's own hash history adds the query string of the document, such as
 * `?scenario=…`, to the search parameters of the route. This implementation keeps them separate.
 */
export function createPageHistory(): RouterHistory {
  return createBrowserHistory({
    parseLocation: () => {
      const { hash } = window.location
      const href = hash.startsWith('#/') ? hash.slice(1) : '/'
      const searchAt = href.indexOf('?')
      return {
        href,
        pathname: searchAt < 0 ? href : href.slice(0, searchAt),
        search: searchAt < 0 ? '' : href.slice(searchAt),
        hash: '',
        // TanStack sets `history.state` before the first call, so the default is normally not used.
        state: window.history.state ?? { __TSR_index: 0 },
      }
    },
    createHref: (href) => `${window.location.pathname}${window.location.search}#${href}`,
  })
}
