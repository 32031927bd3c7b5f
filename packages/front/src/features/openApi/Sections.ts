/** Sorts operations into the sections of the reference (tags in OpenAPI), by their paths. */

/** First segments that share a section with others. Any other one has a section of its own name. */
const shared: Readonly<Record<string, ReadonlyArray<string>>> = {
  "Posts": ["statuses", "posts", "scheduled_statuses", "polls", "bookmarks", "favourites"],
  "Timelines": ["markers", "conversations"],
  "Streaming": ["stream", "presence"],
  "Accounts": ["directory", "suggestions"],
  "Relations": ["blocks", "mutes", "follow_requests", "endorsements", "domain_blocks"],
  "Own account": ["account", "profile", "preferences", "emails", "email_preferences", "annual_reports", "sanctions"],
  "Hashtags": ["tags", "featured_tags", "followed_tags"],
  "Feeds": ["followed_feeds"],
  "Push": ["push_subscriptions"],
  "Server": ["", "openapi.json", "instance", "announcements", "custom_emojis", "status", "doctor"],
  "Apps and tokens": ["app", "apps"]
}

/** The same below `admin`. */
const ofStaff: Readonly<Record<string, ReadonlyArray<string>>> = {
  "accounts": ["applications", "appeals", "batches", "invitations", "personal_invitations", "sign_up_hold"],
  "reports": ["keywords", "held_posts", "posts", "log"],
  "blocks": ["canonical_email_blocks", "email_domain_blocks", "ip_blocks"],
  "content": ["announcements", "documents", "emoji", "logo", "preview", "rules"],
  "figures": ["dimensions", "measures", "retention", "overview", "cluster", "for_you"],
  "settings": ["checklist", "mail", "sso"]
}

const staff = "Staff: "
const discovery = "Discovery and health"
const pages = "Pages and files"

const nameIn = (table: typeof shared, segment: string): string =>
  Object.keys(table).find((name) => table[name]!.includes(segment)) ?? segment.replaceAll("_", " ")

export const of = (pattern: string): string => {
  const [, root = "", , first = "", second = ""] = pattern.split("/")
  if (root === "oauth") return "Apps and tokens"
  if (root !== "api") {
    return [".well-known", "nodeinfo", "health", "ready", "metrics"].includes(root) ? discovery : pages
  }
  if (first === "admin") return staff + nameIn(ofStaff, second)
  const name = nameIn(shared, first)
  return name.charAt(0).toUpperCase() + name.slice(1)
}

const rankOf = (name: string): number => name.startsWith(staff) ? 1 : [discovery, pages].includes(name) ? 2 : 0

/** What most programs need comes first. */
export const compare = (a: string, b: string): number => rankOf(a) - rankOf(b) || (a < b ? -1 : 1)
