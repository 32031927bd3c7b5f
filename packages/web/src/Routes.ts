/** The pages of the app by path. Each page's code loads when it is first needed. */
import type { ComponentType } from "react"
import { isId } from "./api/Ids.ts"
import type { Match, PageProps, Route } from "./navigation/Page.ts"

export type { Match, PageProps, Route }

const open = (name: string, pattern: string, load: Route["load"]): Route => ({ name, pattern, isPersonal: false, load })
const personal = (name: string, pattern: string, load: Route["load"]): Route => ({
  name,
  pattern,
  isPersonal: true,
  load
})

const loadRequests: Route["load"] = () => import("./notifications/NotificationRequestsPage.tsx")

/** The first route that matches a path wins. */
const routes: ReadonlyArray<Route> = [
  open("start", "/", () => import("./timelines/StartPage.tsx")),
  open("profile", "/@:name", () => import("./accounts/ProfilePage.tsx")),
  open("followers", "/@:name/followers", () => import("./relations/FollowersPage.tsx")),
  open("following", "/@:name/following", () => import("./relations/FollowingPage.tsx")),
  open("post", "/@:name/:id", () => import("./posts/ThreadPage.tsx")),
  open("tag", "/tags/:tag", () => import("./hashtags/TagPage.tsx")),
  open("about", "/about", () => import("./instance/AboutPage.tsx")),
  open("shortcuts", "/shortcuts", () => import("./navigation/ShortcutsPage.tsx")),
  open("explore", "/explore", () => import("./trends/ExplorePage.tsx")),
  open("link", "/explore/link", () => import("./links/LinkPage.tsx")),
  open("public", "/public", () => import("./timelines/PublicPage.tsx")),
  open("search", "/search", () => import("./search/SearchPage.tsx")),
  open("edits", "/@:name/:id/edits", () => import("./posts/Edits.tsx")),
  open("likes", "/@:name/:id/likes", () => import("./posts/ReactionsPage.tsx").then(({ likes }) => likes)),
  open("reposts", "/@:name/:id/reposts", () => import("./posts/ReactionsPage.tsx").then(({ reposts }) => reposts)),
  open("signed-in", "/signed-in", () => import("./logIn/SignedInPage.tsx")),
  open("groups", "/groups", () => import("./groups/GroupsPage.tsx")),
  open("group", "/groups/@:name", () => import("./groups/GroupPage.tsx")),
  open("join", "/join", () => import("./groups/join/JoinPage.tsx")),
  personal("new-group", "/groups/new", () => import("./groups/NewGroupPage.tsx")),
  personal("manage-group", "/groups/@:name/manage", () => import("./groups/manage/ManagePage.tsx")),
  personal("quotes", "/@:name/:id/quotes", () => import("./posts/ReactionsPage.tsx").then(({ quotes }) => quotes)),
  personal("admin", "/admin", () => import("./admin/OverviewPage.tsx")),
  personal("admin-section", "/admin/:section", () => import("./admin/SectionPage.tsx")),
  personal("admin-report", "/admin/reports/:id", () => import("./moderation/reports/ReportPage.tsx")),
  personal("admin-person", "/admin/people/:id", () => import("./moderation/ModeratedPersonPage.tsx")),
  personal("bookmarks", "/bookmarks", () => import("./posts/BookmarksPage.tsx")),
  personal("community", "/explore/community", () => import("./trends/CommunityPage.tsx")),
  personal("conversations", "/conversations", () => import("./conversations/ConversationsPage.tsx")),
  personal("new-message", "/conversations/new", () => import("./conversations/NewMessagePage.tsx")),
  personal("message-requests", "/conversations/requests", loadRequests),
  personal("chat", "/conversations/@:name", () => import("./conversations/ChatPage.tsx")),
  personal("favourites", "/favourites", () => import("./posts/FavouritesPage.tsx")),
  personal("follow-requests", "/follow-requests", () => import("./relations/FollowRequestsPage.tsx")),
  personal("for-you", "/for-you", () => import("./forYou/ForYouPage.tsx")),
  personal("followed-tags", "/followed-tags", () => import("./hashtags/FollowedTagsPage.tsx")),
  personal("people", "/people", () => import("./graph/WhoToFollowPage.tsx")),
  personal("lists", "/lists", () => import("./lists/ListsPage.tsx")),
  personal("list", "/lists/:id", () => import("./lists/ListTimelinePage.tsx")),
  personal("list-edit", "/lists/:id/edit", () => import("./lists/ListEditPage.tsx")),
  personal("report", "/moderation/reports/:id", () => import("./moderation/reports/ReportPage.tsx")),
  personal("moderated-person", "/moderation/people/:id", () => import("./moderation/ModeratedPersonPage.tsx")),
  personal("notifications", "/notifications", () => import("./notifications/NotificationsPage.tsx")),
  personal("notification-requests", "/notifications/requests", loadRequests),
  personal("settings", "/settings", () => import("./settings/SettingsPage.tsx")),
  personal("settings-section", "/settings/:section", () => import("./settings/SettingsPage.tsx")),
  personal("welcome", "/welcome", () => import("./welcome/WelcomePage.tsx")),
  personal("drafts", "/drafts", () => import("./write/drafts/DraftsPage.tsx")),
  { ...personal("write", "/write", () => import("./write/WritePage.tsx")), isDialog: true }
]

/** A segment of a pattern. With a name, it is a parameter after a fixed beginning, such as `@:name`. */
interface Segment {
  readonly start: string
  readonly name: string | undefined
}

const segmentsOf = (pattern: string): ReadonlyArray<Segment> =>
  pattern.split("/").map((segment) => {
    const [start = "", name] = segment.split(":")
    return { start, name }
  })

const patterns = routes.map((route) => ({ route, segments: segmentsOf(route.pattern) }))

const decoded = (text: string): string => {
  try {
    return decodeURIComponent(text)
  } catch {
    return text
  }
}

/**
 * Parameters become parts of API paths. A value such as `../statuses` would let a link choose what the app calls with
 * the reader's token.
 */
const isSafe = (name: string, value: string): boolean => name === "id" ? isId(value) : !/^\.|[\s/\\?#%]/.test(value)

const paramsOf = (segments: ReadonlyArray<Segment>, parts: ReadonlyArray<string>): Match["params"] | undefined => {
  if (parts.length !== segments.length) return undefined
  const params: Record<string, string> = {}
  for (const [i, { name, start }] of segments.entries()) {
    const part = parts[i]!
    if (name === undefined ? part !== start : !part.startsWith(start) || part.length === start.length) return undefined
    if (name !== undefined) params[name] = decoded(part.slice(start.length))
  }
  return Object.entries(params).every(([name, value]) => isSafe(name, value)) ? params : undefined
}

/** Finds the page for a path. Undefined if the app has none. */
export const findRoute = (path: string): Match | undefined => {
  const parts = path.split("/")
  for (const { route, segments } of patterns) {
    const params = paramsOf(segments, parts)
    if (params !== undefined) return { route, params }
  }
  return undefined
}

const loaded = new Map<Route, ComponentType<PageProps>>()

/** Loads a page's code. Afterwards `pageOf` returns it at once. */
export const loadPage = async (route: Route): Promise<ComponentType<PageProps>> => {
  const page = loaded.get(route) ?? (await route.load()).default
  loaded.set(route, page)
  return page
}

export const pageOf = (route: Route): ComponentType<PageProps> | undefined => loaded.get(route)
