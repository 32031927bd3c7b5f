/** Lists all routes of the front. */
import type { Deps } from "../Deps.ts"
import type { Route } from "../http/Route.ts"
import * as Accounts from "./accounts/AccountRoutes.ts"
import * as Directory from "./accounts/DirectoryRoutes.ts"
import * as OwnAccount from "./accounts/OwnAccountRoutes.ts"
import * as Profile from "./accounts/ProfileRoutes.ts"
import { logInPath } from "./auth/AccountPages.ts"
import * as Apps from "./auth/AppRoutes.ts"
import * as Authorize from "./auth/AuthorizeRoutes.ts"
import * as Recovery from "./auth/passwords/RecoveryRoutes.ts"
import * as SignUp from "./auth/SignUpRoutes.ts"
import * as OAuth from "./auth/TokenRoutes.ts"
import * as WebAccounts from "./auth/WebLogInRoutes.ts"
import * as Conversations from "./conversations/ConversationRoutes.ts"
import * as Filters from "./filters/FilterRoutes.ts"
import * as FollowGraph from "./graph/FollowGraphRoutes.ts"
import * as Suggestions from "./graph/SuggestionRoutes.ts"
import * as FeaturedTags from "./hashtags/FeaturedTagRoutes.ts"
import * as FollowedTags from "./hashtags/FollowedTagRoutes.ts"
import * as AdminSettings from "./instance/AdminSettingsRoutes.ts"
import * as Instance from "./instance/InstanceRoutes.ts"
import * as OpenApi from "./instance/OpenApiRoutes.ts"
import * as Setup from "./instance/SetupRoutes.ts"
import * as Unsupported from "./instance/UnsupportedRoutes.ts"
import * as WellKnown from "./instance/WellKnownRoutes.ts"
import * as Lists from "./lists/ListRoutes.ts"
import * as MediaObjects from "./media/MediaFileRoutes.ts"
import * as Media from "./media/MediaRoutes.ts"
import * as AdminAccounts from "./moderation/AdminAccountRoutes.ts"
import * as AdminReports from "./moderation/AdminReportRoutes.ts"
import * as Reports from "./moderation/ReportRoutes.ts"
import * as NotificationGroups from "./notifications/NotificationGroupRoutes.ts"
import * as NotificationPolicy from "./notifications/NotificationPolicyRoutes.ts"
import * as Notifications from "./notifications/NotificationRoutes.ts"
import * as AdminFigures from "./operations/AdminFigureRoutes.ts"
import * as Health from "./operations/HealthRoutes.ts"
import * as ServerStatus from "./operations/ServerStatusRoutes.ts"
import * as PageFiles from "./pages/PageFileRoutes.ts"
import * as Welcome from "./pages/WelcomeRoutes.ts"
import * as Polls from "./polls/PollRoutes.ts"
import * as Posts from "./posts/PostRoutes.ts"
import * as SavedPosts from "./posts/SavedPostRoutes.ts"
import * as ScheduledStatuses from "./posts/ScheduledStatusRoutes.ts"
import * as StatusActions from "./posts/StatusActionRoutes.ts"
import * as StatusDetails from "./posts/StatusDetailRoutes.ts"
import * as Statuses from "./posts/StatusRoutes.ts"
import * as RelationLists from "./relations/RelationListRoutes.ts"
import * as Relationships from "./relations/RelationshipRoutes.ts"
import * as Search from "./search/SearchRoutes.ts"
import * as Presence from "./streaming/PresenceRoutes.ts"
import * as AccountStatuses from "./timelines/AccountTimelineRoutes.ts"
import * as Timelines from "./timelines/HomeRoutes.ts"
import * as Markers from "./timelines/MarkerRoutes.ts"
import * as PublicTimelines from "./timelines/PublicTimelineRoutes.ts"
import * as Archive from "./transfer/DownloadRoutes.ts"
import * as Trends from "./trends/TrendRoutes.ts"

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
