/**
 * Renders the pages that everybody may see, for browsers without scripts, search engines, chat programs and the first
 * paint.
 */
import { dehydrate, QueryClient, QueryClientProvider } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { renderToString } from "react-dom/server"
import type { Api } from "./api/Api.ts"
import { ApiContext } from "./api/ApiContext.ts"
import { LogInFirst } from "./logIn/LogInFirst.tsx"
import { AddressContext } from "./logIn/Return.ts"
import { Missing, NoSuchPage } from "./navigation/MissingPage.tsx"
import type { Match } from "./navigation/Page.ts"
import { Loading } from "./parts/States.tsx"
import { findRoute, loadPage } from "./Routes.ts"
import { documentOf } from "./server/Document.ts"
import { feedOf } from "./server/Feed.ts"
import { prepare, type Prepared } from "./server/Prepare.ts"
import { makePublicApi } from "./server/PublicApi.ts"
import type { Assets, RenderPage } from "./server/Renderer.ts"
import { Shell } from "./shell/Shell.tsx"

const html = "text/html; charset=utf-8"

/** Texts inside a script element must not end it. */
const scriptJson = (value: unknown): string => JSON.stringify(value).replaceAll("<", "\\u003c")

/** Everything that one page needs. */
interface Rendering {
  readonly path: string
  readonly query: URLSearchParams
  readonly match: Match | undefined
  readonly prepared: Prepared
  readonly queries: QueryClient
  readonly api: Api
}

const contentOf = async ({ match, prepared, query }: Rendering): Promise<ReactNode> => {
  if (match === undefined) return <NoSuchPage />
  if (prepared.status === 404) return <Missing />
  if (prepared.needsLogIn === true) return <LogInFirst />
  // Such a page counts on an account, and the server renders for nobody.
  if (match.route.isPersonal) return <Loading />
  const Page = await loadPage(match.route)
  return <Page params={match.params} query={query} />
}

const appOf = async (rendering: Rendering): Promise<string> => {
  const { api, path, queries, query } = rendering
  return renderToString(
    <QueryClientProvider client={queries}>
      <ApiContext value={api}>
        <AddressContext value={query.size === 0 ? path : `${path}?${query.toString()}`}>
          <Shell path={path}>{await contentOf(rendering)}</Shell>
        </AddressContext>
      </ApiContext>
    </QueryClientProvider>
  )
}

/** The `uri` of an account or a post, which downloads and other apps show, leads to its page. */
const pageOfUri = (path: string): string | undefined => {
  const [, name, id] = /^\/users\/(\w{1,64})(?:\/statuses\/(\d{1,19}))?$/.exec(path) ?? []
  if (name === undefined) return undefined
  return id === undefined ? `/@${name}` : `/@${name}/${id}`
}

/** Returns the renderer for a build. */
export const makeRenderer = (assets: Assets): RenderPage => async (path, search, server, read) => {
  const page = pageOfUri(path)
  if (page !== undefined) return { status: 301, type: html, body: "", location: page }
  const api = makePublicApi(read)
  const feed = await feedOf(path, server, api)
  if (feed !== undefined) return feed
  const queries = new QueryClient({
    defaultOptions: { queries: { retry: false, gcTime: Infinity, staleTime: Infinity } }
  })
  const match = path.endsWith(".rss") ? undefined : findRoute(path)
  const query = new URLSearchParams(search)
  const prepared = await prepare(match, query, server, queries, api)
  const { head, location, status } = prepared
  if (location !== undefined) return { status, type: html, body: "", location }
  const app = await appOf({ path, query, match, prepared, queries, api })
  // The start page shows nothing to a member until the scripts are there, and the font would delay them.
  const early = path === "/" ? { ...assets, fonts: [] } : assets
  const state = scriptJson(dehydrate(queries))
  return { status, type: html, body: documentOf({ assets: early, server, head, app, state }) }
}
