import { createBrowserHistory, type RouterHistory } from '@tanstack/react-router'

/**
 * Creates a router history that stores the current route in the URL fragment (after `#`). TanStack's own hash history
 * adds the query string of the document, such as `?scenario=…`, to the search parameters of the route. This
 * implementation keeps the two query strings separate.
 */
export function createPageHistory(): RouterHistory {
  return createBrowserHistory({
    parseLocation: () => {
      const { hash } = window.location
      const href = hash.startsWith('#/') ? hash.slice(1) : '/'
      const searchIndex = href.indexOf('?')
      return {
        href,
        pathname: searchIndex < 0 ? href : href.slice(0, searchIndex),
        search: searchIndex < 0 ? '' : href.slice(searchIndex),
        hash: '',
        // TanStack sets `history.state` before it first calls `parseLocation`, so the fallback is normally not used.
        state: window.history.state ?? { __TSR_index: 0 },
      }
    },
    createHref: (href) => `${window.location.pathname}${window.location.search}#${href}`,
  })
}
