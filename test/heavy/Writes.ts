/**
 * The writes that members make every day. Each list of steps can be repeated. `{previous}` is the id in the response to
 * the step before.
 */

const undone = (path: string, ...verbs: ReadonlyArray<string>) =>
  verbs.map((verb) => [`POST ${path}/${verb}`, `POST ${path}/un${verb}`])

/** A route may skip a value that has not changed. */
const twice = (request: string, one: string, other: string) => [request + one, request + other]

const posted = (parameters: string) => [`POST v1/statuses?${parameters}`, "DELETE v1/statuses/{previous}"]

export const writes: ReadonlyArray<ReadonlyArray<string>> = [
  posted("status=Hello+%23topic1"),
  posted("status=Yes&in_reply_to_id={answer}"),
  posted("status=Look&quoted_status_id={answer}"),
  posted("status=@cleo2&visibility=direct"),
  posted("status=Hello&group_id={privateGroup}"),
  ["POST v1/statuses?status=Helo", "PUT v1/statuses/{previous}?status=Hello"],
  ...undone("v1/statuses/{answer}", "favourite", "reblog", "bookmark", "mute"),
  ...undone("v1/accounts/{stranger}", "follow", "mute", "block"),
  twice("POST v1/accounts/{stranger}/note?comment=", "Hello", "Bye"),
  ["POST v1/tags/topic1/unfollow", "POST v1/tags/topic1/follow"],
  ["DELETE v1/lists/{list}/accounts?account_ids[]={friend}", "POST v1/lists/{list}/accounts?account_ids[]={friend}"],
  ["POST v2/filters?title=Rain&context[]=home", "DELETE v2/filters/{previous}"],
  ["POST x/groups/{group}/leave", "POST x/groups/{group}/join"],
  ["POST v1/conversations/{chat}/unread", "POST v1/conversations/{chat}/read"],
  twice("POST v1/markers?home[last_read_id]=", "{question}", "{answer}"),
  ["POST v1/statuses?status=New", "POST x/timelines/for-you/seen?status_ids[]={previous}"],
  twice("PATCH v1/accounts/update_credentials?note=", "Hello", "Bye"),
  ["PUT x/safety_mode?duration=day", "DELETE x/safety_mode"]
]
