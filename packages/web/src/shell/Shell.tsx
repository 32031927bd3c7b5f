/** The frame around every page: the menu, the main column, and on wide screens a column with search and trends. */
import { useQuery } from "@tanstack/react-query"
import { lazy, type MouseEvent, type ReactNode, Suspense } from "react"
import { useApi } from "../api/ApiContext.ts"
import { instanceQuery, ownAccountQuery } from "../api/Queries.ts"
import { AccountButton } from "../auth/AccountButton.tsx"
import { type SignedIn, useMe } from "../auth/Accounts.ts"
import { isModerator } from "../auth/Roles.ts"
import { useUnreadChats } from "../conversations/Queries.ts"
import { SuggestionsAside } from "../graph/SuggestionsAside.tsx"
import { useNews } from "../groups/useNews.ts"
import { useIsShutOut } from "../logIn/MembersOnly.ts"
import { useLogInPath } from "../logIn/Return.ts"
import { useUnread } from "../notifications/useUnread.ts"
import { Icon, type IconName } from "../parts/Icon.tsx"
import { Guard } from "../parts/Late.tsx"
import { Logo } from "../parts/Logo.tsx"
import { pathOfAccount } from "../posts/Addresses.ts"
import { SearchBox } from "../search/SearchBox.tsx"
import { useHasBegun } from "../streaming/useLive.ts"
import { Trends } from "../trends/Trends.tsx"
import * as Times from "../words/Times.ts"
import { useLocale, useWords, type Words } from "../words/Words.ts"
import { writePath } from "../write/WritePath.ts"
import { DemoNote } from "./DemoNote.tsx"

const notificationsPath = "/notifications"
const groupsPath = "/groups"
const messagesPath = "/conversations"

interface MenuItem {
  readonly icon: IconName
  readonly label: string
  readonly path: string
  /** Whether phones show it in the bar at the bottom. */
  readonly isMain: boolean
}

const item = (icon: IconName, label: string, path: string, isMain = false): MenuItem => ({ icon, label, path, isMain })

const visitorMenu = (words: Words, isShutOut: boolean, logIn: string): ReadonlyArray<MenuItem> => [
  item("house", words.home, "/", true),
  ...isShutOut ? [] : [item("compass", words.explore, "/explore", true), item("search", words.search, "/search", true)],
  item("info", words.about, "/about", true),
  item("signIn", words.logIn, logIn, true)
]

const memberMenu = (words: Words, me: SignedIn): ReadonlyArray<MenuItem> => [
  item("house", words.home, "/", true),
  item("compass", words.explore, "/explore"),
  item("search", words.search, "/search"),
  item("users", words.group.title, groupsPath),
  item("bell", words.notifications, notificationsPath, true),
  item("envelope", words.messagesTitle, messagesPath, true),
  item("bookmark", words.bookmarks, "/bookmarks"),
  item("list", words.listsTitle, "/lists"),
  item("user", words.profile, pathOfAccount(me)),
  item("gear", words.settings, "/settings")
]

/** With `isCut`, the true number may be higher. No count goes beyond 100. */
const Badge = ({ count = 0, isCut }: { readonly count: number | undefined; readonly isCut?: boolean }): ReactNode => {
  const { code, words } = useLocale()
  const shown = Math.min(count, 99)
  const plus = isCut || count > shown ? "+" : ""
  const label = words.unread(shown).replace(/\p{Nd}+/u, `$&${plus}`)
  return count > 0 && <span className="badge" aria-label={label}>{Times.compactNumber(shown, code) + plus}</span>
}

const UnreadNotifications = (): ReactNode => <Badge count={useUnread()} />

const UnreadGroups = (): ReactNode => <Badge count={useNews()} />

const UnreadChats = (): ReactNode => <Badge {...useUnreadChats()} />

/** A section also counts as current on the pages below it. */
const currentOf = (path: string, target: string): "page" | "true" | undefined =>
  path === target ? "page" : path.startsWith(`${target}/`) ? "true" : undefined

const AdminItem = lazy(() => import("../admin/AdminItem.tsx"))

/** `useFreshProfiles` keeps the own account current. */
const StaffItem = ({ path }: { readonly path: string }): ReactNode =>
  isModerator(useQuery({ ...ownAccountQuery(useApi()), enabled: false }).data) && (
    <Guard failed={null}>
      <Suspense>
        <AdminItem current={currentOf(path, "/admin")} />
      </Suspense>
    </Guard>
  )

const SafetyMark = lazy(() => import("../notifications/SafetyMark.tsx"))

const IfSafetyMode = (): ReactNode => {
  const { data: own } = useQuery({ ...ownAccountQuery(useApi()), enabled: false })
  return own?.safetyModeEndsAt !== undefined && (
    <Guard failed={null}>
      <Suspense>
        <SafetyMark endsAt={own.safetyModeEndsAt} />
      </Suspense>
    </Guard>
  )
}

/** A longer name of the server needs more than two lines, and is set smaller. */
const shortTitleMax = 28

const Menu = ({ path }: { readonly path: string }): ReactNode => {
  const words = useWords()
  const me = useMe()
  const { data: instance } = useQuery(instanceQuery(useApi()))
  const isShutOut = useIsShutOut()
  const logIn = useLogInPath()
  const isLive = useHasBegun()
  const items = me === undefined ? visitorMenu(words, isShutOut, logIn) : memberMenu(words, me)
  return (
    <nav className="menu" aria-label={words.mainMenu}>
      <a
        className={`menu-title${(instance?.title.length ?? 0) > shortTitleMax ? " menu-title-long" : ""}`}
        href="/"
        aria-label={instance?.title ?? words.home}
      >
        <Logo />
        <bdi>{instance?.title}</bdi>
      </a>
      {items.map(({ icon, isMain, label, path: target }) => (
        <a
          key={target}
          className={isMain ? "menu-item" : "menu-item menu-item-wide"}
          href={target}
          aria-current={currentOf(path, target)}
        >
          <Icon name={icon} />
          <span>{label}</span>
          {isLive && target === notificationsPath && <UnreadNotifications />}
          {target === notificationsPath && <IfSafetyMode />}
          {target === groupsPath && <UnreadGroups />}
          {isLive && target === messagesPath && <UnreadChats />}
        </a>
      ))}
      {me !== undefined && <StaffItem path={path} />}
      {me !== undefined && (
        <a className="menu-write" href={writePath(path)}>
          <Icon name="feather" />
          <span>{words.write.open}</span>
        </a>
      )}
      {me !== undefined && <AccountButton me={me} />}
    </nav>
  )
}

const Aside = ({ path }: { readonly path: string }): ReactNode => {
  const words = useWords()
  const me = useMe()
  return (
    <aside className="aside">
      <SearchBox />
      {me !== undefined && <SuggestionsAside path={path} />}
      <Trends />
      <p className="aside-links">
        <a href="/about">{words.about}</a>
        <a href="/shortcuts">{words.keys}</a>
      </p>
    </aside>
  )
}

/** The link itself would add an entry to the history, and so open the page again. */
const skipMenu = (event: MouseEvent): void => {
  event.preventDefault()
  document.getElementById("main")!.focus({ preventScroll: true })
}

/** `path` is the path of the current page. */
export const Shell = ({ children, path }: { readonly children: ReactNode; readonly path: string }): ReactNode => {
  const words = useWords()
  const isShutOut = useIsShutOut()
  return (
    <div className="shell">
      <a className="skip" href="#main" onClick={skipMenu}>{words.skipToContent}</a>
      <Menu path={path} />
      <main id="main" className="main" tabIndex={-1}>
        <DemoNote />
        {children}
      </main>
      {!isShutOut && <Aside path={path} />}
    </div>
  )
}
