/**
 * The story. To cover a new route, add a line to the chapter of its feature:
 *
 *     const list = await ann("POST v1/lists", { title: "Near" })   // compares the answer
 *     await ann(`GET v1/lists/${list.id}`)                         // ann reads her own write at once
 *     await bob(`GET v1/lists/${list.id}`, undefined, refused)     // bob comes after replication
 *     await members("GET v1/directory")                            // one member of each cell
 *     await ann.vary("v1/timelines/public", paging, "local=true")  // one read for each query
 *
 * Let people of different cells meet (Cast.ts). Chapters run in this order, on the same data.
 */
import * as Access from "./Access.ts"
import type { Cast } from "./Cast.ts"
import * as Community from "./Community.ts"
import * as Discovery from "./Discovery.ts"
import * as Feeds from "./Feeds.ts"
import * as Files from "./Files.ts"
import * as Groups from "./Groups.ts"
import * as Integrations from "./Integrations.ts"
import * as Moderation from "./Moderation.ts"
import * as People from "./People.ts"
import * as Posts from "./Posts.ts"
import * as Queries from "./Queries.ts"
import * as Reactions from "./Reactions.ts"
import * as Reading from "./Reading.ts"
import * as Replies from "./Replies.ts"
import * as SignUp from "./SignUp.ts"

export const chapters: Readonly<Record<string, (cast: Cast) => Promise<unknown>>> = {
  setup: SignUp.setup,
  profiles: People.profiles,
  follows: People.follows,
  posts: Posts.posts,
  threads: Posts.threads,
  attachments: Posts.attachments,
  files: Files.files,
  timelines: Reading.timelines,
  lists: Reading.lists,
  filters: Reading.filters,
  notifications: Reading.notifications,
  conversations: Reading.conversations,
  streams: Reading.streams,
  reactions: Reactions.reactions,
  search: Discovery.search,
  graph: Discovery.graph,
  trends: Discovery.trends,
  forYou: Discovery.forYou,
  hiding: People.hiding,
  groups: Groups.publicGroup,
  privateGroups: Groups.privateGroup,
  joinLinks: Groups.joinLinks,
  replyRules: Replies.replyRules,
  branding: Community.branding,
  announcements: Community.announcements,
  reports: Moderation.reports,
  sanctions: Moderation.sanctions,
  invitations: SignUp.invitations,
  applications: SignUp.applications,
  signUpBlocks: SignUp.blocks,
  oauth: Access.oauth,
  passwords: Access.passwords,
  secondFactors: Access.secondFactors,
  singleSignOn: Access.singleSignOn,
  webhooks: Integrations.webhooks,
  apps: Integrations.apps,
  feeds: Feeds.feeds,
  pushAndMail: Integrations.pushAndMail,
  leaving: People.leaving,
  figures: Community.figures,
  server: Community.server,
  postQueries: Queries.posts,
  groupQueries: Queries.groups,
  notificationQueries: Queries.notifications,
  peopleQueries: Queries.people,
  batches: Moderation.batches
}
