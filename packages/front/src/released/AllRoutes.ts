/**
 * `routes/all` for programs that were written against a release. The front does not use it, and new routes do not
 * belong here: see features/AllFeatures.ts.
 */
import * as AccountRoutes from "../features/accounts/AccountRoutes.ts"
import * as DirectoryRoutes from "../features/accounts/DirectoryRoutes.ts"
import * as OwnAccountRoutes from "../features/accounts/OwnAccountRoutes.ts"
import * as ProfileRoutes from "../features/accounts/ProfileRoutes.ts"
import * as AppRoutes from "../features/auth/AppRoutes.ts"
import * as AuthorizeRoutes from "../features/auth/AuthorizeRoutes.ts"
import * as TokenRoutes from "../features/auth/TokenRoutes.ts"
import * as ConversationRoutes from "../features/conversations/ConversationRoutes.ts"
import * as FilterRoutes from "../features/filters/FilterRoutes.ts"
import * as FollowGraphRoutes from "../features/graph/FollowGraphRoutes.ts"
import * as SuggestionRoutes from "../features/graph/SuggestionRoutes.ts"
import * as FeaturedTagRoutes from "../features/hashtags/FeaturedTagRoutes.ts"
import * as FollowedTagRoutes from "../features/hashtags/FollowedTagRoutes.ts"
import * as AdminSettingsRoutes from "../features/instance/AdminSettingsRoutes.ts"
import * as InstanceRoutes from "../features/instance/InstanceRoutes.ts"
import * as SetupRoutes from "../features/instance/SetupRoutes.ts"
import * as UnsupportedRoutes from "../features/instance/UnsupportedRoutes.ts"
import * as WellKnownRoutes from "../features/instance/WellKnownRoutes.ts"
import * as ListRoutes from "../features/lists/ListRoutes.ts"
import { logInPath } from "../features/logIn/AccountPages.ts"
import * as RecoveryRoutes from "../features/logIn/passwords/RecoveryRoutes.ts"
import * as WebLogInRoutes from "../features/logIn/WebLogInRoutes.ts"
import * as MediaFileRoutes from "../features/media/MediaFileRoutes.ts"
import * as AdminReportRoutes from "../features/moderation/reports/AdminReportRoutes.ts"
import * as NotificationPolicyRoutes from "../features/notifications/NotificationPolicyRoutes.ts"
import * as OpenApiRoutes from "../features/openApi/OpenApiRoutes.ts"
import * as AdminFigureRoutes from "../features/operations/AdminFigureRoutes.ts"
import * as ServerStatusRoutes from "../features/operations/ServerStatusRoutes.ts"
import * as PageFileRoutes from "../features/pages/PageFileRoutes.ts"
import * as WelcomeRoutes from "../features/pages/WelcomeRoutes.ts"
import * as PostRoutes from "../features/posts/PostRoutes.ts"
import * as ScheduledStatusRoutes from "../features/posts/ScheduledStatusRoutes.ts"
import * as StatusDetailRoutes from "../features/posts/StatusDetailRoutes.ts"
import * as RelationListRoutes from "../features/relations/RelationListRoutes.ts"
import * as RelationshipRoutes from "../features/relations/RelationshipRoutes.ts"
import * as SearchRoutes from "../features/search/SearchRoutes.ts"
import * as SignUpRoutes from "../features/signUp/SignUpRoutes.ts"
import * as PresenceRoutes from "../features/streaming/PresenceRoutes.ts"
import * as AccountTimelineRoutes from "../features/timelines/AccountTimelineRoutes.ts"
import * as HomeRoutes from "../features/timelines/HomeRoutes.ts"
import * as MarkerRoutes from "../features/timelines/MarkerRoutes.ts"
import * as PublicTimelineRoutes from "../features/timelines/PublicTimelineRoutes.ts"
import * as DownloadRoutes from "../features/transfer/DownloadRoutes.ts"
import * as TrendRoutes from "../features/trends/TrendRoutes.ts"
import type { Route } from "../http/Route.ts"
import * as AdminAccountRoutes from "./defaults/routes/AdminAccountRoutes.ts"
import * as HealthRoutes from "./defaults/routes/HealthRoutes.ts"
import * as MediaRoutes from "./defaults/routes/MediaRoutes.ts"
import * as NotificationGroupRoutes from "./defaults/routes/NotificationGroupRoutes.ts"
import * as NotificationRoutes from "./defaults/routes/NotificationRoutes.ts"
import * as PollRoutes from "./defaults/routes/PollRoutes.ts"
import * as ReportRoutes from "./defaults/routes/ReportRoutes.ts"
import * as SavedPostRoutes from "./defaults/routes/SavedPostRoutes.ts"
import * as StatusActionRoutes from "./defaults/routes/StatusActionRoutes.ts"
import * as StatusRoutes from "./defaults/routes/StatusRoutes.ts"

const modules = [
  AppRoutes,
  TokenRoutes,
  AuthorizeRoutes,
  SignUpRoutes,
  ProfileRoutes,
  OwnAccountRoutes,
  DownloadRoutes,
  AccountRoutes,
  AccountTimelineRoutes,
  DirectoryRoutes,
  FeaturedTagRoutes,
  RelationshipRoutes,
  FollowGraphRoutes,
  SuggestionRoutes,
  RelationListRoutes,
  FilterRoutes,
  StatusRoutes,
  ScheduledStatusRoutes,
  MediaRoutes,
  MediaFileRoutes,
  StatusActionRoutes,
  StatusDetailRoutes,
  SavedPostRoutes,
  PostRoutes,
  PollRoutes,
  PublicTimelineRoutes,
  FollowedTagRoutes,
  SearchRoutes,
  TrendRoutes,
  ConversationRoutes,
  ListRoutes,
  HomeRoutes,
  NotificationRoutes,
  NotificationGroupRoutes,
  NotificationPolicyRoutes,
  MarkerRoutes,
  PresenceRoutes,
  ReportRoutes,
  AdminReportRoutes,
  AdminAccountRoutes,
  AdminFigureRoutes,
  AdminSettingsRoutes,
  InstanceRoutes,
  PageFileRoutes,
  WellKnownRoutes,
  HealthRoutes,
  ServerStatusRoutes
]

type Module = (typeof modules)[number] | typeof RecoveryRoutes | typeof SetupRoutes | typeof WebLogInRoutes

/** The record that satisfies every module. */
export type Needs = Module["routes"] extends (deps: infer All, hasWebApp: never) => unknown ? All : never

const api = (deps: Needs): ReadonlyArray<Route> =>
  modules.flatMap((module) => module.routes(deps)).concat(UnsupportedRoutes.routes, UnsupportedRoutes.withoutCommunity)

/** @public `hasWebApp` says whether the web app has the page at the server's address. */
export const routes = (deps: Needs, hasWebApp = false): ReadonlyArray<Route> => {
  const recovery = RecoveryRoutes.routes(deps, hasWebApp ? logInPath : undefined)
  const pages = hasWebApp ? WebLogInRoutes.routes(deps) : WelcomeRoutes.routes(deps)
  const described = [...api(deps), ...recovery, ...SetupRoutes.routes(deps, hasWebApp), ...pages]
  return [...described, ...OpenApiRoutes.routes(deps.settings, () => described)]
}
