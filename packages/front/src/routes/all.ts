/** Lists all routes of the front. */
import type { Deps } from "../Deps.ts"
import type { Route } from "../http/Route.ts"
import { logInPath } from "../oauth/accountPages.ts"
import * as Unsupported from "./unsupported.ts"
import * as AdminAccounts from "./adminAccounts.ts"
import * as AdminFigures from "./adminFigures.ts"
import * as AdminReports from "./adminReports.ts"
import * as AdminSettings from "./adminSettings.ts"
import * as Accounts from "./accounts.ts"
import * as AccountStatuses from "./accountStatuses.ts"
import * as Apps from "./apps.ts"
import * as Archive from "./archive.ts"
import * as Authorize from "./authorize.ts"
import * as Filters from "./filters.ts"
import * as FollowedTags from "./followedTags.ts"
import * as FollowGraph from "./followGraph.ts"
import * as Directory from "./directory.ts"
import * as FeaturedTags from "./featuredTags.ts"
import * as Health from "./health.ts"
import * as Instance from "./instance.ts"
import * as Conversations from "./conversations.ts"
import * as SavedPosts from "./savedPosts.ts"
import * as Lists from "./lists.ts"
import * as Media from "./media.ts"
import * as MediaObjects from "./mediaObjects.ts"
import * as Markers from "./markers.ts"
import * as NotificationGroups from "./notificationGroups.ts"
import * as NotificationPolicy from "./notificationPolicy.ts"
import * as Notifications from "./notifications.ts"
import * as OAuth from "./oauth.ts"
import * as OpenApi from "./openApi.ts"
import * as OwnAccount from "./ownAccount.ts"
import * as PageFiles from "./pageFiles.ts"
import * as Polls from "./polls.ts"
import * as Posts from "./posts.ts"
import * as Presence from "./presence.ts"
import * as Profile from "./profile.ts"
import * as Recovery from "./recovery.ts"
import * as RelationLists from "./relationLists.ts"
import * as Relationships from "./relationships.ts"
import * as Reports from "./reports.ts"
import * as ScheduledStatuses from "./scheduledStatuses.ts"
import * as Search from "./search.ts"
import * as ServerStatus from "./serverStatus.ts"
import * as Setup from "./setup.ts"
import * as SignUp from "./signUp.ts"
import * as StatusActions from "./statusActions.ts"
import * as StatusDetails from "./statusDetails.ts"
import * as Statuses from "./statuses.ts"
import * as Suggestions from "./suggestions.ts"
import * as Timelines from "./timelines.ts"
import * as PublicTimelines from "./publicTimelines.ts"
import * as Trends from "./trends.ts"
import * as Welcome from "./welcome.ts"
import * as WebAccounts from "./webAccounts.ts"
import * as WellKnown from "./wellKnown.ts"

const api = (deps: Deps): ReadonlyArray<Route> =>
  [
    Apps,
    OAuth,
    Authorize,
    SignUp,
    Profile,
    OwnAccount,
    Archive,
    Accounts,
    AccountStatuses,
    Directory,
    FeaturedTags,
    Relationships,
    FollowGraph,
    Suggestions,
    RelationLists,
    Filters,
    Statuses,
    ScheduledStatuses,
    Media,
    MediaObjects,
    StatusActions,
    StatusDetails,
    SavedPosts,
    Posts,
    Polls,
    PublicTimelines,
    FollowedTags,
    Search,
    Trends,
    Conversations,
    Lists,
    Timelines,
    Notifications,
    NotificationGroups,
    NotificationPolicy,
    Markers,
    Presence,
    Reports,
    AdminReports,
    AdminAccounts,
    AdminFigures,
    AdminSettings,
    Instance,
    PageFiles,
    WellKnown,
    Health,
    ServerStatus
  ].flatMap((module) => module.routes(deps)).concat(Unsupported.routes)

/** `hasWebApp` says whether the web app has the page at the server's address. */
export const routes = (deps: Deps, hasWebApp = false): ReadonlyArray<Route> => {
  const recovery = Recovery.routes(deps, hasWebApp ? logInPath : undefined)
  const pages = hasWebApp ? WebAccounts.routes(deps) : Welcome.routes(deps)
  const described = [...api(deps), ...recovery, ...Setup.routes(deps, hasWebApp), ...pages]
  return [...described, ...OpenApi.routes(deps.settings, described)]
}
