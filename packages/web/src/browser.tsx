/**
 * Starts the app in the browser. It replaces the page from the server with the same content, and takes over from there.
 */
import "./styles/tokens.css"
import "./styles/base.css"
import "./styles/shell.css"
import "./styles/posts.css"
import "./styles/longPictures.css"
import "./styles/pages.css"
import "./styles/people.css"
import "./styles/write.css"
import "./styles/formatting.css"
import "./styles/timelines.css"
import {
  type DehydratedState,
  hydrate,
  notifyManager,
  onlineManager,
  QueryCache,
  QueryClient,
  QueryClientProvider,
  useQueryClient
} from "@tanstack/react-query"
import { MastoHttpError } from "masto"
import { type ReactNode, StrictMode, useEffect, useLayoutEffect, useMemo, useState } from "react"
import { createRoot } from "react-dom/client"
import { ApiContext, makeApi, useApi } from "./api/ApiContext.ts"
import { shareFreshCopies } from "./api/Freshness.ts"
import { isSignedIn, remove, type SignedIn, useMe } from "./auth/Accounts.ts"
import { useFreshProfiles } from "./auth/useFreshProfiles.ts"
import { AddressContext } from "./logIn/Return.ts"
import { navigate, useEntry } from "./navigation/History.ts"
import { handleKeys } from "./navigation/Keys.ts"
import { handleLinks } from "./navigation/Links.ts"
import { NoSuchPage } from "./navigation/MissingPage.tsx"
import { Pages } from "./navigation/Pages.tsx"
import { keepCopies } from "./offline/Copies.ts"
import { OfflineNote } from "./offline/OfflineNote.tsx"
import { Dialogs } from "./parts/Dialogs.tsx"
import { Messages, say } from "./parts/Messages.tsx"
import { handleTaps } from "./push/Taps.ts"
import { findRoute, loadPage } from "./Routes.ts"
import { Shell } from "./shell/Shell.tsx"
import { useLive } from "./streaming/useLive.ts"
import { loadLocale, LocaleProvider } from "./words/Locale.tsx"
import { type Locale, useWords } from "./words/Words.ts"

/** Pages in memory keep their lists for as long. */
const unusedMillis = 3_600_000

/** Whether another attempt would get the same answer. */
const isFinal = (error: Error): boolean =>
  !navigator.onLine || (error instanceof MastoHttpError && error.statusCode === 404)

/** The server's error for a suspended or frozen person, and the only page that works for them. */
const lockedOut = "Your login is currently disabled"
const sanctionsPath = "/settings/sanctions"

/** `onLoggedOut` runs when the server refuses the token, for example after a new password. */
const makeQueries = (onLoggedOut: () => void): QueryClient =>
  new QueryClient({
    queryCache: new QueryCache({
      onError: (error) => {
        if (!(error instanceof MastoHttpError)) return
        if (error.statusCode === 401) onLoggedOut()
        else if (error.message === lockedOut && location.pathname !== sanctionsPath) navigate(sanctionsPath)
      }
    }),
    defaultOptions: {
      queries: {
        // Without a network, the service worker answers with what was loaded before.
        networkMode: "always",
        gcTime: unusedMillis,
        staleTime: 30_000,
        retry: (failures, error) => failures < 1 && !isFinal(error),
        refetchOnWindowFocus: false,
        refetchOnReconnect: ({ state }) => state.data === undefined
      }
    }
  })

/** Returns what the server has read for this page. Visitors see the same, so nothing needs to load again. */
const fromServer = (): Partial<DehydratedState> =>
  JSON.parse(document.getElementById("state")?.textContent || "{}") as Partial<DehydratedState>

/**
 * The form for posts, their menu, their page and the search load this long after the start. Then they open at once,
 * also without a network.
 */
const formMillis = 2_000

const Live = ({ token }: { readonly token: string }): ReactNode => {
  useLive(token)
  useFreshProfiles()
  const api = useApi()
  const queries = useQueryClient()
  useEffect(() => {
    const load = () =>
      Promise.allSettled([
        ...["/write", "/@name/1", "/search"].map((path) => loadPage(findRoute(path)!.route)),
        import("./posts/PostMenu.tsx"),
        import("./write/Queries.ts").then(({ preferencesQuery }) => queries.prefetchQuery(preferencesQuery(api)))
      ])
    const timer = setTimeout(() => void load(), formMillis)
    return () => clearTimeout(timer)
  }, [api, queries])
  return null
}

/** The app for one account, or for a visitor. Each account has its own cache. */
const Session = ({ me }: { readonly me: SignedIn | undefined }): ReactNode => {
  const words = useWords()
  const { path, search } = useEntry()
  const token = me?.token
  const api = useMemo(() => makeApi(token), [token])
  const [queries] = useState(() => {
    const made = makeQueries(() => {
      if (me === undefined || !isSignedIn(me)) return
      remove(me.id)
      say(words.loggedOut(me.acct))
    })
    if (token === undefined) hydrate(made, fromServer())
    return made
  })
  useEffect(() => shareFreshCopies(queries), [queries])
  return (
    <QueryClientProvider client={queries}>
      <ApiContext value={api}>
        {token !== undefined && <Live token={token} />}
        <AddressContext value={path + search}>
          <Shell path={path}>
            <Pages missing={<NoSuchPage />} />
          </Shell>
        </AddressContext>
        <Dialogs />
        <OfflineNote />
        <Messages />
      </ApiContext>
    </QueryClientProvider>
  )
}

const App = ({ locale }: { readonly locale: Locale }): ReactNode => {
  const me = useMe()
  useEffect(handleLinks, [])
  // `boot.ts` has hidden the server's page, which the app has replaced now.
  useLayoutEffect(() => void delete document.documentElement.dataset["member"], [])
  useEffect(handleKeys, [])
  return (
    <LocaleProvider locale={locale}>
      <Session key={me?.token} me={me} />
    </LocaleProvider>
  )
}

const start = async (): Promise<void> => {
  handleTaps()
  // TanStack Query assumes a network at the start, and would not notice its return.
  onlineManager.setOnline(navigator.onLine)
  // By default it tells React of a change after a timer. Until then, a switch that was clicked would jump back.
  notifyManager.setScheduler(queueMicrotask)
  const match = findRoute(location.pathname)
  // Otherwise the content would disappear until the page's code has loaded.
  const [locale] = await Promise.all([loadLocale(), match && loadPage(match.route).catch(() => undefined)])
  createRoot(document.getElementById("app")!).render(
    <StrictMode>
      <App locale={locale} />
    </StrictMode>
  )
  // Copies of files would hide changes from a developer.
  if (import.meta.hot === undefined) await keepCopies()
}

void start()
