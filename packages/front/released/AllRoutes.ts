/**
 * `routes/all` for programs that were written against a release. The front does not use it, and new routes do not
 * belong here: see features/AllFeatures.ts.
 */
import * as AccountRoutes from "../src/features/accounts/AccountRoutes.ts"
import * as ProfileRoutes from "../src/features/accounts/ProfileRoutes.ts"
import * as AppRoutes from "../src/features/auth/AppRoutes.ts"
import * as ConversationRoutes from "../src/features/conversations/ConversationRoutes.ts"
import * as FilterRoutes from "../src/features/filters/FilterRoutes.ts"
import * as FollowGraphRoutes from "../src/features/graph/FollowGraphRoutes.ts"
import * as SuggestionRoutes from "../src/features/graph/SuggestionRoutes.ts"
import * as FeaturedTagRoutes from "../src/features/hashtags/FeaturedTagRoutes.ts"
import * as FollowedTagRoutes from "../src/features/hashtags/FollowedTagRoutes.ts"
import * as AdminSettingsRoutes from "../src/features/instance/AdminSettingsRoutes.ts"
import * as SetupRoutes from "../src/features/instance/SetupRoutes.ts"
import * as UnsupportedRoutes from "../src/features/instance/UnsupportedRoutes.ts"
import * as WellKnownRoutes from "../src/features/instance/WellKnownRoutes.ts"
import { logInPath } from "../src/features/logIn/AccountPages.ts"
import * as RecoveryRoutes from "../src/features/logIn/passwords/RecoveryRoutes.ts"
import * as AdminReportRoutes from "../src/features/moderation/reports/AdminReportRoutes.ts"
import * as NotificationPolicyRoutes from "../src/features/notifications/NotificationPolicyRoutes.ts"
import * as OpenApiRoutes from "../src/features/openApi/OpenApiRoutes.ts"
import * as AdminFigureRoutes from "../src/features/operations/AdminFigureRoutes.ts"
import * as ServerStatusRoutes from "../src/features/operations/ServerStatusRoutes.ts"
import * as PageFileRoutes from "../src/features/pages/PageFileRoutes.ts"
import * as WelcomeRoutes from "../src/features/pages/WelcomeRoutes.ts"
import * as PostRoutes from "../src/features/posts/PostRoutes.ts"
import * as ScheduledStatusRoutes from "../src/features/posts/scheduled/ScheduledStatusRoutes.ts"
import * as RelationListRoutes from "../src/features/relations/RelationListRoutes.ts"
import * as PresenceRoutes from "../src/features/streaming/PresenceRoutes.ts"
import * as HomeRoutes from "../src/features/timelines/HomeRoutes.ts"
import * as MarkerRoutes from "../src/features/timelines/MarkerRoutes.ts"
import type { Route } from "../src/http/Route.ts"
import * as AuthorizeRoutes from "./AuthorizeRoutes.ts"
import { completed, type Without } from "./defaults/Defaults.ts"
import * as AccountTimelineRoutes from "./defaults/routes/AccountTimelineRoutes.ts"
import * as AdminAccountRoutes from "./defaults/routes/AdminAccountRoutes.ts"
import * as DirectoryRoutes from "./defaults/routes/DirectoryRoutes.ts"
import * as DownloadRoutes from "./defaults/routes/DownloadRoutes.ts"
import * as HealthRoutes from "./defaults/routes/HealthRoutes.ts"
import * as InstanceRoutes from "./defaults/routes/InstanceRoutes.ts"
import * as ListRoutes from "./defaults/routes/ListRoutes.ts"
import * as MediaFileRoutes from "./defaults/routes/MediaFileRoutes.ts"
import * as MediaRoutes from "./defaults/routes/MediaRoutes.ts"
import * as NotificationGroupRoutes from "./defaults/routes/NotificationGroupRoutes.ts"
import * as NotificationRoutes from "./defaults/routes/NotificationRoutes.ts"
import * as OwnAccountRoutes from "./defaults/routes/OwnAccountRoutes.ts"
import * as PollRoutes from "./defaults/routes/PollRoutes.ts"
import * as PublicTimelineRoutes from "./defaults/routes/PublicTimelineRoutes.ts"
import * as RelationshipRoutes from "./defaults/routes/RelationshipRoutes.ts"
import * as ReportRoutes from "./defaults/routes/ReportRoutes.ts"
import * as SavedPostRoutes from "./defaults/routes/SavedPostRoutes.ts"
import * as SearchRoutes from "./defaults/routes/SearchRoutes.ts"
import * as SignUpRoutes from "./defaults/routes/SignUpRoutes.ts"
import * as StatusActionRoutes from "./defaults/routes/StatusActionRoutes.ts"
import * as StatusDetailRoutes from "./defaults/routes/StatusDetailRoutes.ts"
import * as StatusRoutes from "./defaults/routes/StatusRoutes.ts"
import * as TokenRoutes from "./defaults/routes/TokenRoutes.ts"
import * as TrendRoutes from "./defaults/routes/TrendRoutes.ts"
import * as WebLogInRoutes from "./defaults/routes/WebLogInRoutes.ts"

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
  InstanceRoutes,
  PageFileRoutes,
  WellKnownRoutes,
  HealthRoutes,
  ServerStatusRoutes
]

type Module = (typeof modules)[number] | typeof RecoveryRoutes | typeof WebLogInRoutes

type NeedsOf<Some extends { routes: unknown }> = Some["routes"] extends (deps: infer All, hasWebApp: never) => unknown
  ? All
  : never

type OwnerNeeds = NeedsOf<typeof AdminSettingsRoutes | typeof SetupRoutes>

/** The record that satisfies every module. */
export type Needs = NeedsOf<Module> & Without<OwnerNeeds, "instance" | "joining">

/** 0.2 had no `instance`, and none of these routes. */
const ownerRoutes = (deps: Needs, hasWebApp: boolean): ReadonlyArray<Route> => {
  const { instance, joining } = deps
  if (instance === undefined) return []
  const all = completed<OwnerNeeds, "instance" | "joining">(deps, { instance, joining })
  return [...AdminSettingsRoutes.routes(all), ...SetupRoutes.routes(all, hasWebApp)]
}

const api = (deps: Needs): ReadonlyArray<Route> =>
  modules.flatMap((module) => module.routes(deps)).concat(UnsupportedRoutes.routes, UnsupportedRoutes.withoutCommunity)

/** @public `hasWebApp` says whether the web app has the page at the server's address. */
export const routes = (deps: Needs, hasWebApp = false): ReadonlyArray<Route> => {
  const recovery = RecoveryRoutes.routes(deps, hasWebApp ? logInPath : undefined)
  const pages = hasWebApp ? WebLogInRoutes.routes(deps) : WelcomeRoutes.routes(deps)
  const described = [...api(deps), ...recovery, ...ownerRoutes(deps, hasWebApp), ...pages]
  return [...described, ...OpenApiRoutes.routes(deps.settings, () => described)]
}
