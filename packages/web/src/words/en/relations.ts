/** Texts about other people: follows, mutes, blocks, notes and reports. */
import { counted } from "../Grammar.ts"

const others = counted("en", { one: "1 other", other: "# others" })

export const relations = {
  noFollowers: (name: string) => `No one follows ${name} yet`,
  noFollowing: (name: string) => `${name} doesn’t follow anyone yet`,
  hidden: (name: string) => `${name} keeps this list private`,
  /** People whom the viewer follows, and who follow this account. `count` more are not named. */
  familiar: (names: ReadonlyArray<string>, count: number) =>
    `Followed by ${new Intl.ListFormat("en").format(count === 0 ? names : [...names, others(count)])}`,

  // Suggestions
  suggestions: "Who to follow",
  moreSuggestions: "More people",
  follows: "Follows the same people as you",
  sameTags: "Posts about your hashtags",
  popular: "Popular here",
  featuredHere: "Recommended by this server",
  dismiss: (name: string) => `Don’t suggest ${name}`,
  connectedThrough: (names: ReadonlyArray<string>) =>
    `You’re connected through ${new Intl.ListFormat("en").format(names)}`,

  // Follow requests
  requests: "Follow requests",
  requestsCount: counted("en", { one: "1 follow request", other: "# follow requests" }),
  noRequests: "No follow requests",
  noRequestsHint: "If you approve followers yourself, their requests will appear here.",
  accept: "Accept",
  reject: "Reject",
  rejected: "Rejected",

  // Menu of a person
  options: (name: string) => `Options for ${name}`,
  notify: "Notify me of new posts",
  notNotify: "Stop notifying me of new posts",
  hideReposts: "Hide reposts",
  showReposts: "Show reposts",
  feature: "Feature on my profile",
  notFeature: "Remove from my profile",
  addToList: "Add to a list",
  note: "Write a private note",
  editNote: "Edit private note",
  share: "Copy link",
  copied: "Link copied",
  removeFollower: "Remove from followers",
  mute: (name: string) => `Mute ${name}`,
  unmute: (name: string) => `Unmute ${name}`,
  block: (name: string) => `Block ${name}`,
  unblock: (name: string) => `Unblock ${name}`,
  unmuteNow: "Unmute",
  mutedUntil: (when: string) => `Until ${when}`,
  unblockNow: "Unblock",
  report: (name: string) => `Report ${name}`,
  undo: "Undo",
  done: {
    muted: (name: string) => `You won’t see posts from ${name}`,
    unmuted: (name: string) => `You’ll see posts from ${name} again`,
    blocked: (name: string) => `${name} is blocked`,
    unblocked: (name: string) => `${name} is no longer blocked`,
    removed: (name: string) => `${name} no longer follows you`,
    notify: (name: string) => `You’ll be notified when ${name} posts`
  },

  // The menu at one's own picture
  you: (name: string) => `${name}: your pages and accounts`,
  switchTo: (name: string) => `Switch to ${name}`,
  addAccount: "Add an account",
  logOutOf: (name: string) => `Log out @${name}`,

  // Dialogs have more texts in personDialogs.ts.
  muteNow: "Mute",
  blockNow: "Block",
  noteAbout: (name: string) => `Note about ${name}`,
  myNote: "My note",
  muted: "Muted"
}
