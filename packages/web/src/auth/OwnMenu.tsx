/** The menu at the person's own picture. */
import { useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { totalOf, useWaiting } from "../admin/Waiting.ts"
import { useApi } from "../api/ApiContext.ts"
import { ownAccountQuery } from "../api/Queries.ts"
import { useNews } from "../groups/useNews.ts"
import { listsOf } from "../lists/Texts.ts"
import { logOut } from "../logIn/LogOut.ts"
import { loadDocument, navigate } from "../navigation/History.ts"
import { Avatar } from "../parts/Avatar.tsx"
import Menu from "../parts/Menu.tsx"
import type { MenuFrame, MenuItem } from "../parts/MenuItem.ts"
import { say } from "../parts/Messages.tsx"
import { logInPath, nameOf, pathOfAccount } from "../posts/Addresses.ts"
import { useWords, type Words } from "../words/Words.ts"
import { type SignedIn, switchTo, useAccounts, useMe } from "./Accounts.ts"
import { isModerator } from "./Roles.ts"

/** Phones have no room for these in the bar at the bottom. */
const pages = (words: Words, me: SignedIn, unreadGroups: number): ReadonlyArray<MenuItem> => [
  { id: "profile", icon: "user", label: words.profile, href: pathOfAccount(me) },
  { id: "explore", icon: "compass", label: words.explore, href: "/explore" },
  { id: "groups", icon: "users", label: words.group.title, href: "/groups", count: unreadGroups },
  { id: "lists", icon: "list", label: words.listsTitle, href: "/lists" },
  { id: "tags", icon: "hash", label: listsOf(words).tags, href: "/followed-tags" },
  { id: "bookmarks", icon: "bookmark", label: words.bookmarks, href: "/bookmarks" },
  { id: "favourites", icon: "heart", label: words.favourites, href: "/favourites" },
  { id: "settings", icon: "gear", label: words.settings, href: "/settings" },
  { id: "about", icon: "info", label: words.about, href: "/about" }
]

const moderatorPages = (words: Words, count: number): ReadonlyArray<MenuItem> => [
  { id: "admin", icon: "shield", label: words.setup.administration, href: "/admin", count, startsGroup: true }
]

/** Opens the start page first, since the other account may not see this one. */
const change = (id: string): void => {
  navigate("/")
  switchTo(id)
}

export default function OwnMenu(frame: MenuFrame): ReactNode {
  const words = useWords()
  const me = useMe()!
  const { accounts } = useAccounts()
  const { data: own } = useQuery({ ...ownAccountQuery(useApi()), staleTime: 600_000 })
  const unreadGroups = useNews()
  // `AdminItem` keeps it current.
  const waiting = totalOf(useWaiting(false).data)
  const requests = own?.source.followRequestsCount ?? 0
  const others = accounts.filter(({ id }) => id !== me.id)
  const leave = (): void => void logOut(me).then((isDone) => isDone ? navigate("/") : say(words.notDone))
  const items: ReadonlyArray<MenuItem> = [
    ...(requests > 0
      ? [{
        id: "requests",
        icon: "userPlus" as const,
        label: words.relations.requestsCount(requests),
        href: "/follow-requests"
      }]
      : []),
    ...pages(words, me, unreadGroups),
    ...(isModerator(own) ? moderatorPages(words, waiting) : []),
    ...others.map((account, i) => ({
      id: account.id,
      picture: account.avatar,
      label: words.relations.switchTo(nameOf(account)),
      startsGroup: i === 0,
      run: () => change(account.id)
    })),
    {
      id: "add",
      icon: "plus",
      label: words.relations.addAccount,
      startsGroup: others.length === 0,
      run: () => loadDocument(logInPath("/"))
    },
    { id: "out", icon: "signOut", label: words.relations.logOutOf(me.acct), run: leave }
  ]
  return (
    <Menu {...frame} items={items}>
      <p className="menu-title-line">
        <Avatar account={me} size={40} />
        <span>
          <bdi className="name">{nameOf(me)}</bdi>
          <span className="handle">@{me.acct}</span>
        </span>
      </p>
    </Menu>
  )
}
