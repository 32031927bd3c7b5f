/** Texts of the administration area. */
import { readers } from "@rookery/domain/words/en"
import { apps } from "./admin/apps.ts"
import { batches } from "./admin/batches.ts"
import { files } from "./admin/files.ts"
import { storage } from "./admin/storage.ts"
import { webhooks } from "./admin/webhooks.ts"

export const admin = {
  apps,
  batches,
  files,
  storage,
  webhooks,
  overview: "Overview",
  overviewHint: "What waits for you, and what has happened",
  toOverview: "See what waits",
  find: "Find a page",
  notFound: "No page matches",
  groups: {
    moderation: "Moderation",
    members: "Members",
    community: "Community",
    server: "Settings and status"
  },
  cluster: { title: "Cluster", hint: "Cells, processes, shards and actors, live" },
  held: { title: "Held posts", hint: "Posts that appear only if you approve them" },
  hints: {
    reports: "What members and keyword rules have flagged",
    appeals: "Members who ask to lift a sanction",
    people: "Every account, with its reports and sanctions",
    log: "Who did what, and why",
    status: "Requests, deliveries and memory, live"
  },
  waiting: (count: string) => `${count} waiting`,
  nothingWaits: "Nothing waits",
  review: "Review",
  seeAll: "See all",
  lastMonth: "The last 30 days",
  noRules: "No rules yet",
  problems: {
    confirmClock: "The clock is right",
    title: "Problems",
    none: "None found",
    since: (when: string): string => `Since ${when}`
  },
  lastBackup: { title: "Last complete backup", none: "None yet" },
  jobs: {
    title: "Failing jobs",
    hint:
      "Background jobs of the process that responded. They are retried by themselves, and the server’s log has the details.",
    name: "Job",
    problem: "Problem",
    overdue: "It takes much longer than expected",
    succeeded: "Last success"
  },
  columns: {
    status: "Status",
    when: "When",
    reason: "Reason"
  },
  panels: {
    identity: "Name and contact",
    identityHint: "How the server introduces itself to visitors and apps.",
    reading: "Reading",
    readingHint: "Who sees posts, and in which timelines.",
    joining: "New members",
    atOnce: "A change applies at once.",
    invitations: "Invitations and email",
    staff: "Staff",
    ssoHint: "People log in with the account of your school or company, through OpenID Connect."
  },
  editor: {
    preview: "Preview",
    empty: "What you write appears here as members will see it.",
    bold: "Bold",
    italic: "Italic",
    link: "Link",
    list: "List",
    useMarkdown: "Format with Markdown"
  },
  announcements: {
    shown: "Shown",
    planned: "Scheduled",
    ended: "Ended"
  },
  emoji: {
    pictures: "Pictures",
    hint: "Add many at once. Each is named after its file.",
    shortcodeOf: (file: string) => `Shortcode for ${file}`,
    leaveOut: (file: string) => `Leave out ${file}`,
    taken: "Another emoji has this shortcode.",
    invalid: "Use 2 to 64 letters from a to z, digits and underscores.",
    tooMany: (max: string) => `Add at most ${max} at a time. The others were left out.`,
    noCategory: "Without a category"
  },
  colour: {
    code: "Colour code",
    light: "Light",
    dark: "Dark",
    names: {
      violet: "Violet",
      blue: "Blue",
      teal: "Teal",
      green: "Green",
      amber: "Amber",
      pink: "Pink",
      slate: "Slate"
    }
  },
  invitation: {
    qrCode: "QR code",
    scan: "Scan it with a phone’s camera to join.",
    download: "Download for printing"
  },
  checklist: {
    readers,
    title: "Set up your server",
    dismiss: "Hide the checklist",
    isDone: "Done",
    show: "Show the checklist on Home",
    showHint: "Only owners see it, until every step is done.",
    progress: (done: number, count: number): string => `${done} of ${count} done`,
    steps: {
      logo: "Add a logo",
      rules: "Write the rules",
      post: "Publish your first post",
      invite: "Invite people",
      mail: "Set up email",
      address: "Get a public address",
      backup: "Make a backup"
    },
    guides: {
      address:
        "Links and invitations now have an address that works only on this machine or network. Point a domain at the server, put a proxy with HTTPS in front of it, set these environment variables, and restart the server.",
      backup:
        "Run this command on the server. It writes all accounts, posts and pictures into one file while the server keeps running. Keep the file on another machine, and repeat it regularly. For a backup every night, set BACKUP_TO to a folder or an S3 bucket."
    },
    manual: "The manual has the details:"
  },
  suggested: {
    title: "New members",
    hint: "Who they are offered to follow first",
    heading: "Suggested accounts",
    about:
      "These accounts come first wherever members are shown who to follow, in this order. Nobody follows them automatically.",
    none: "No accounts yet",
    addMe: "Add my account",
    hidden: "Not shown: this person doesn’t want to be suggested.",
    gone: "This account is no longer available",
    full: "The list is full. Remove an account to add another."
  }
}
