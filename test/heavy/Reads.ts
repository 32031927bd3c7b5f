/** The reads that both viewers make. `Subjects.ts` gives the names in braces their values. */
import type * as Routes from "../hot/Routes.ts"
import { below } from "../hot/story/Reading.ts"

const paging = ["", "?since_id={yesterday}", "?max_id={monthAgo}", "?min_id={monthAgo}"]
/** A common type, and a rare one. */
const activities = ["?activity_type[]=run", "?activity_type[]=swim"]
const profileFilters = [
  ...paging,
  ...activities,
  ...below("?", "exclude_replies=true", "exclude_reblogs=true", "only_media=true", "pinned=true", "tagged=topic1")
]

const timelines = [
  ...below("v1/timelines/home", ...paging, "?limit=40", "?min_id={yesterday}", ...activities),
  ...below("v1/timelines/list/{list}", ...paging, ...activities),
  ...below("v1/timelines/public", ...paging, ...activities, "?only_media=true", "?local=true"),
  ...below("v1/timelines/tag/topic1", ...paging, ...activities, "?only_media=true"),
  ...below("v1/timelines/tag/topic1?", "any[]=topic2", "all[]=topic2", "none[]=topic2"),
  "x/timelines/home/explain?status_id={answer}",
  "x/timelines/home/explain?status_id={ownPost}",
  ...below("x/timelines/for-you", "", "?activity_type[]=run", "/controls", "/explain?status_id={answer}"),
  ...below("v1/trends", "", "/tags", "/statuses", "/links"),
  "x/trends/community",
  ...below("v1/", "bookmarks", "favourites", "scheduled_statuses", "markers?timeline[]=home&timeline[]=notifications")
]

const posts = [
  ...["{ownPost}", "{question}", "{answer}"].flatMap((post) => [
    ...below(`v1/statuses/${post}`, "", "/history", "/favourited_by", "/reblogged_by", "/quotes"),
    ...below(`v1/statuses/${post}/context`, "", "?page_size=20", "?page_size=20&order=top"),
    `x/statuses/${post}/reacted_by?emoji=🎉`,
    `x/statuses/${post}/barriers`
  ]),
  "v1/statuses/{ownPost}/source",
  "v1/statuses?id[]={ownPost}&id[]={answer}",
  "v1/polls/{poll}",
  "x/posts?ids[]={ownPost}",
  "x/posts/{ownPost}/views",
  "x/audience/past"
]

const people = [
  ...["{me}", "{friend}"].flatMap((id) => [
    ...below(`v1/accounts/${id}`, "", "/followers", "/following", "/endorsements", "/featured_tags", "/lists"),
    ...below(`v1/accounts/${id}/statuses`, ...profileFilters)
  ]),
  ...["{friend}", "{stranger}", "{otherViewer}"].flatMap((id) => [
    ...["", "/relationships", "/familiar_followers"].map((part) => `v1/accounts${part}?id[]=${id}`),
    `x/accounts/${id}/common`,
    `x/accounts/{me}/path?to=${id}`,
    `x/accounts/${id}/path?to={me}`
  ]),
  ...below("v1/accounts/", "verify_credentials", "lookup?acct=ben1"),
  ...below("v1/", "profile", "preferences", "blocks", "mutes", "follow_requests", "endorsements", "suggestions"),
  ...below("v1/directory", "", "?order=new"),
  ...below("v1/lists", "", "/{list}", "/{list}/accounts", "/{list}/accounts?limit=0"),
  ...below("v1/", "tags/topic1", "followed_tags", "featured_tags", "featured_tags/suggestions", "announcements"),
  ...below(
    "x/",
    "suggestions",
    "presence",
    "account",
    "safety_mode",
    "sanctions",
    "invitations",
    "invitations/permission"
  ),
  ...below("v2/", "suggestions", "filters"),
  "v1/filters"
]

const search = [
  ...below("v1/accounts/search?q=", "nobody", "a", "ada", "ben1", "ada&following=true", "nobody&following=true"),
  ...below("v2/search?q=", "nobody", "ada", "ada&type=accounts&following=true", "%23topic1", "garden"),
  ...below("v2/search?type=statuses&q=", "garden&offset=40", "garden&account_id={me}", "hello&group_id={privateGroup}"),
  ...below("v2/search?type=statuses&q=", "psst", "garden+in:library", "nobody+in:library", "from:me", "has:media")
]

const notificationFilters = [
  "",
  ...below("?types[]=", "mention", "favourite", "follow", "poll", "quote", "favourite&account_id={stranger}"),
  ...below("?exclude_types[]=", "favourite", "favourite&exclude_types[]=reblog&exclude_types[]=mention"),
  ...below("?account_id=", "{friend}", "{stranger}"),
  "?include_filtered=true",
  "?min_id=1",
  "?min_id=1&types[]=favourite"
]

const notifications = [
  ...["v1/notifications", "v2/notifications"].flatMap((path) => [
    ...below(path, ...notificationFilters, "?limit=80", "/policy"),
    ...below(`${path}/unread_count`, ...notificationFilters, "?limit=1000", "?limit=1000&types[]=favourite")
  ]),
  ...below("v2/notifications", "?grouped_types[]=reblog", "/{groupKey}", "/{groupKey}/accounts"),
  ...below("v1/notifications/", "{notification}", "requests", "requests/merged")
]

const chats = [
  ...below("v1/conversations", "", "?only_unread=true"),
  ...below("v1/timelines/direct", ...paging),
  ...below("x/conversations/", "requests", "statuses?account_ids[]={friend}")
]

const groups = [
  ...below("x/groups", "", "?q=club", "/mine", "/permission"),
  ...["x/groups/{group}", "x/groups/{privateGroup}"].flatMap((path) => [
    ...below(path, "", "/members", "/threads", "/own_statuses", "/important"),
    ...below(`${path}/timeline`, ...profileFilters)
  ])
]

export const ofMembers: ReadonlyArray<string> = [timelines, posts, people, search, notifications, chats, groups].flat()

/** The viewers have joined the staff and moderate the group. They look at their own accounts. */
export const ofStaff: ReadonlyArray<string> = [
  ...below("x/groups/{privateGroup}/", "requests", "invitations", "bans", "reports"),
  ...below("x/admin/accounts", "", "/{me}", "/{me}/posts", "/{me}/sanctions", "/search?name=ada"),
  ...below("x/admin/", "groups", "groups/{privateGroup}/timeline", "posts/{ownPost}", "reports", "log?account_id={me}"),
  ...below("v1/admin/", "accounts", "accounts/{me}", "reports", "trends/tags", "trends/statuses"),
  "v2/admin/accounts"
]

/** Each stream, with the parameters of a new post by the friend that it delivers. */
export const streams: Readonly<Record<string, string>> = {
  "v1/streaming/user": "status=Hello",
  "v1/streaming/user/notification": "status=@{username}",
  "v1/streaming/direct": "status=@{username}&visibility=direct",
  "v1/streaming/public": "status=Hello",
  "v1/streaming/hashtag?tag=topic1": "status=%23topic1",
  "v1/streaming/list?list={list}": "status=Hello",
  "v1/streaming/group?group={privateGroup}": "status=Hello&group_id={privateGroup}",
  "x/stream": "status=Hello",
  "x/stream?cursor={cursor}": "status=Hello"
}

/** The routes of `GET` that are not called, in the notation of `hot/Routes.ts`. */
export const scope: Routes.Scope = {
  method: "GET",
  story: "test/heavy/Reads.ts",
  list: "its notCalled",
  notCalled: {
    "pages read only through the routes of the API": "/ /:a* /users/*",
    "redirects": "/auth/* /disputes/* /settings/delete /terms",
    "files":
      `/archive/* /assets/* /avatars/* /emoji/* /favicon.ico /fonts/* /headers/* /logo/* /media/* /reported-media/*
      /theme.css v1/media/:id`,
    "access to one account": `/log-in* /oauth/* /signed-in /sign-up* /setup /invite/* /confirm-email /forgot-password
      /reset-password /account-status /unsubscribe v1/apps/* v1/emails/* x/account/*`,
    "one setting or one item, by its key": `v1/filters/:id v2/filters/* v1/push/* v1/scheduled_statuses/:id
      v1/notifications/requests/:id x/email_preferences x/groups/:id/link x/groups/:id/important/* x/join/*`,
    "the same for each viewer":
      `/.well-known/* /nodeinfo/* /health /ready /privacy-policy* /terms-of-service* x x/status
      x/openapi.json v1/instance* v2/instance v1/custom_emojis`,
    "the same for all of the staff": "v1/admin/* x/admin/*",
    "the data set has no links": "v1/timelines/link",
    "always empty": "v1/accounts/:id/identity_proofs v1/annual_reports* v1/domain_blocks",
    "an app's names for the accounts, posts and hashtags of other routes": "x/app/* x/feeds/* x/followed_feeds"
  }
}
