/** The texts of the app in English. Other languages have the same fields. */
import type { admin } from "./en/admin.ts"
import type { community } from "./en/community.ts"
import type { audience } from "./en/community/audience.ts"
import type { drafts } from "./en/community/drafts.ts"
import type { emojiPicker } from "./en/community/emojiPicker.ts"
import type { firstSteps } from "./en/community/firstSteps.ts"
import type { formatting } from "./en/community/formatting.ts"
import type { groups } from "./en/community/groups.ts"
import type { personDialogs } from "./en/community/personDialogs.ts"
import type { reasons } from "./en/community/reasons.ts"
import { refusals } from "./en/community/refusals.ts"
import type { replies } from "./en/community/replies.ts"
import type { searchTips } from "./en/community/searchTips.ts"
import type { server } from "./en/community/server.ts"
import type { conversations } from "./en/conversations.ts"
import type { forYou } from "./en/forYou.ts"
import type { insights } from "./en/insights.ts"
import type { lists } from "./en/lists.ts"
import type { log } from "./en/log.ts"
import type { mail } from "./en/mail.ts"
import type { moderation } from "./en/moderation.ts"
import type { notified } from "./en/notified.ts"
import type { operations } from "./en/operations.ts"
import type { preferences } from "./en/preferences.ts"
import type { push } from "./en/push.ts"
import type { quotes } from "./en/quotes.ts"
import { relations } from "./en/relations.ts"
import type { reports } from "./en/reports.ts"
import type { sanctions } from "./en/sanctions.ts"
import type { secondFactor } from "./en/secondFactor.ts"
import { setup } from "./en/setup.ts"
import type { signUp } from "./en/signUp.ts"
import { threads } from "./en/threads.ts"
import type { transfer } from "./en/transfer.ts"
import type { video } from "./en/video.ts"
import { viewer } from "./en/viewer.ts"
import { counted, type WordsOf } from "./Grammar.ts"

const posts = counted("en", { one: "# post", other: "# posts" })
const people = counted("en", { one: "# person", other: "# people" })

export const en = {
  // Navigation
  home: "Home",
  homeTabs: { latest: "Latest posts", forYou: "For you" },
  explore: "Explore",
  search: "Search",
  notifications: "Notifications",
  unread: counted("en", { one: "# unread", other: "# unread" }),
  messagesTitle: "Messages",
  listsTitle: "Lists",
  bookmarks: "Bookmarks",
  favourites: "Likes",
  profile: "Profile",
  settings: "Settings",
  about: "About",
  logIn: "Log in",
  signUp: "Create account",
  demo: {
    sample: "A demo with sample data.",
    choose: "Choose an account",
    member: "Try it as a member",
    owner: "See the cluster as the owner"
  },
  skipToContent: "Skip to content",
  back: "Back",
  mainMenu: "Main menu",
  close: "Close",
  cancel: "Cancel",
  save: "Save",
  saved: "Saved",

  // States
  loading: "Loading",
  tooManyRequests: (when: string) => `Too many requests. Try again ${when}.`,
  notLoaded: "This couldn’t be loaded.",
  mayBeUpdated: "The app may have been updated.",
  reload: "Reload",
  tryAgain: "Try again",
  offline: "Offline. Showing what was loaded.",
  busy: {
    old: "The server is busy. Showing what was loaded.",
    waiting: "The server is busy. This will load by itself shortly."
  },
  partial: "Part of the service can’t be reached right now. Something may be missing.",
  allCaughtUp: "You are all caught up",
  readUntil: (when: string) => `You last read up to ${when}`,
  whileAway: "While you were away",
  awayPosts: (count: number, from: number) => `${posts(count)} from ${people(from)}`,
  manyPosts: (count: number) => `More than ${posts(count)}`,
  showNew: "Show new posts",
  friendsReplied: counted("en", { one: "# person you follow replied", other: "# people you follow replied" }),
  newerPosts: "Newer posts",
  next: "Next",
  previous: "Previous",
  endOfList: "You’ve reached the end",
  newPosts: counted("en", { one: "# new post", other: "# new posts" }),
  notDone: "That didn’t work. Try again.",
  pageMissing: "This page doesn’t exist",
  pageHiddenHint: "It may not be public. Or it was deleted, or the link is incomplete.",
  pageMissingHint: "The post may have been deleted, or the link may be incomplete.",
  toStart: "Go to the home page",

  // Keyboard
  keys: "Keyboard shortcuts",
  nextPost: "Next post",
  previousPost: "Previous post",
  openPost: "Open post",

  // Posts
  reply: "Reply",
  repost: "Repost",
  undoRepost: "Undo repost",
  like: "Like",
  unlike: "Unlike",
  bookmark: "Bookmark",
  removeBookmark: "Remove bookmark",
  more: "More",
  reposted: (name: string) => `${name} reposted`,
  replyTo: (name: string) => `Reply to ${name}`,
  replyToPost: "Reply to an earlier post",
  edited: "edited",
  showMore: "Show more",
  showLess: "Show less",
  showAnyway: "Show",
  hide: "Hide",
  sensitive: "Sensitive picture",
  filteredBy: (title: string) => `Filtered: ${title}`,
  picture: "Picture",
  activity: "Activity",
  visibility: {
    public: "Public",
    unlisted: "Unlisted",
    private: "Followers",
    direct: "Only people mentioned",
    comment: "Readers of the original post",
    only_me: "Only me"
  },
  replies: "Replies",
  likedBy: counted("en", { one: "# like", other: "# likes" }),
  repostedBy: counted("en", { one: "# repost", other: "# reposts" }),
  quote: {
    count: counted("en", { one: "# quote", other: "# quotes" }),
    link: "Quoted post",
    missing: "The quoted post isn’t available.",
    revoked: "The author removed the quoted post from this quote.",
    muted: "Quote of a person you muted"
  },
  noReplies: "No replies yet",
  earlierMissing: "An earlier post was deleted or isn’t visible to you.",
  beginsEarlier: "This conversation begins earlier. Open the first post to read what came before.",
  repliesMissing: "This page shows only some of the replies. Open a reply to read the answers to it.",
  repliesWithheld: "The other replies aren’t visible to you.",
  replyOrder: { title: "Sort replies", top: "Top replies", oldest: "Oldest first" },
  replyRules: {
    blocked: "You can’t reply in this thread because of a block between you and its author.",
    locked: "The group’s moderators have locked this thread.",
    followers: "Only the author’s followers and people they mentioned can reply in this thread.",
    mentioned: "Only people the author mentioned can reply in this thread.",
    nobody: "The author has turned off replies in this thread.",
    onlyModerators: "Only moderators can start threads in this group.",
    isLocked: "Locked by the moderators",
    isHidden: "Hidden by the author of the thread",
    showHidden: "Show hidden replies"
  },
  moreReplies: counted("en", { one: "Show # more reply", other: "Show # more replies" }),
  moreRepliesAtLeast: counted("en", { one: "Show more replies", other: "Show #+ more replies" }),
  replyCount: counted("en", { one: "# reply", other: "# replies" }),

  // Polls
  voters: counted("en", { one: "# person voted", other: "# people voted" }),
  votes: counted("en", { one: "# vote", other: "# votes" }),
  vote: "Vote",
  pollEnded: "Final results",
  pollEnds: (when: string) => `Ends ${when}`,

  // Profiles
  follow: "Follow",
  following: "Following",
  unfollow: "Unfollow",
  requested: "Requested",
  followsYou: "Follows you",
  followers: counted("en", { one: "# follower", other: "# followers" }),
  followingCount: counted("en", { one: "# following", other: "# following" }),
  joined: (date: string) => `Joined ${date}`,
  posts: "Posts",
  postsAndReplies: "With replies",
  media: "Pictures",
  pinned: "Pinned",
  noPosts: (name: string) => `${name} hasn’t posted yet`,
  noPostsToShow: "No posts to show",
  lockedHint: "Reviews follow requests",

  // Timelines
  homeEmpty: "Your timeline is empty",
  homeEmptyHint: "Follow some people to see their posts here.",
  findPeople: "Find people",
  writePost: "Write a post",
  openPostPage: "Back to the post",
  tagEmpty: "No one has used this hashtag yet",
  publicEmpty: "No one has posted yet",
  bookmarksEmpty: "No bookmarks yet",
  bookmarksEmptyHint: "Bookmark a post to find it later. Only you can see your bookmarks.",
  favouritesEmpty: "No likes yet",
  popular: "Popular now",
  community: "Popular in your community",
  newest: "Newest",
  trending: "Trending",
  sharedLinks: "Shared links",
  talking: (count: number) => `${people(count)} talking`,

  // Start and about
  welcome: (title: string) => `Welcome to ${title}`,
  serverPosts: posts,
  serverPeople: people,
  useAnyApp: "You can also use any Mastodon app with this server:",
  compatible: (version: string) => `Compatible with the Mastodon ${version} API`,
  translated: "Translations into languages other than English are machine-made.",
  rules: "Rules",
  contact: "Contact",

  // Search
  searchFor: "Search for people, posts and hashtags",
  logInToSearch: "Log in to search posts, too",
  searchThese: "Search these posts",
  nothingFound: (text: string) => `No results for “${text}”`,
  people: "People",
  hashtags: "Hashtags",

  group: {
    title: "Groups",
    open: "View group",
    membersOnly: "Only members of the group",
    why: (name: string) => `It’s in the group ${name}.`
  },

  viewer,

  write: {
    open: "Write",
    title: "New post",
    replyTitle: (name: string) => `Reply to ${name}`,
    editTitle: "Edit post",
    close: "Close",
    closeHint: "Your draft is saved",
    placeholder: "What’s on your mind?",
    replyPlaceholder: "Write your reply",
    text: "Text of the post",
    post: "Post",
    schedule: "Schedule",
    save: "Save",
    sending: "Sending",
    left: counted("en", { one: "# character left", other: "# characters left" }),
    tooLong: counted("en", { one: "# character over the limit", other: "# characters over the limit" }),
    suggestions: counted("en", { one: "# suggestion", other: "# suggestions" }),
    draftRestored: "Draft restored.",
    discard: "Start over",
    discarded: "Draft deleted",
    undo: "Undo",
    posted: "Posted",
    taken: "Post removed. Your text is still here.",
    saved: "Saved",
    scheduledFor: (when: string) => `Scheduled for ${when}`,
    show: "Show",
    logInFirst: "Log in to write",

    // What went wrong
    diskFull: "The server’s disk is full. Your text is saved. Try again later.",
    notSent: "The server didn’t respond. Your text is saved. Try again.",
    offline: "You’re offline. Your text is saved, so you can send it once you’re back online.",
    tooMany: "You’ve posted a lot in a short time. Your text is saved. Try again in a few minutes.",
    busyUntil: (when: string) => `The server is busy. Your text is saved. Try again ${when}.`,
    tooManyUntil: (when: string) => `You’ve posted a lot in a short time. Your text is saved. Try again ${when}.`,
    loggedOut: "Your session has expired. Your text is saved. Log in again to send it.",
    refused: (reason: string) => `This couldn’t be sent: ${reason}`,
    noRoom: "Your draft can’t be saved because browser storage is full. Keep this page open.",
    targetGone:
      "The original post is no longer available. You can send this draft as a new post. Check who can see it first.",
    audienceWaits: "This audience works once the server’s upgrade is complete. To post now, choose another one.",
    parentMissing: "The post you’re replying to is no longer available.",

    // Pictures
    addPictures: "Add pictures",
    dropPictures: "Drop pictures here",
    describe: "Describe",
    described: "Described",
    pictureNumber: (number: number) => `(picture ${number})`,
    pictureSettings: (number: number) => `Description of picture ${number}`,
    description: "What’s in the picture?",
    descriptionHint: "Helps people who can’t see it, and makes it searchable.",
    focus: "Tap the part that should stay visible when the picture is cropped, or use the arrow keys.",
    done: "Done",
    removePicture: (number: number) => `Remove picture ${number}`,
    moveEarlier: (number: number) => `Move picture ${number} earlier`,
    moveLater: (number: number) => `Move picture ${number} later`,
    sensitivePictures: "Mark pictures as sensitive",
    uploading: (name: string) => `Uploading ${name}`,
    uploadFailed: (name: string) => `${name} couldn’t be uploaded.`,
    tooLarge: (name: string, limit: string) => `${name} is larger than ${limit}.`,
    picturesMax: (count: number) => `You can add up to ${count} pictures.`,
    pictureGone: "Some pictures in this draft have expired. Add them again.",

    // Polls
    addPoll: "Add a poll",
    removePoll: "Remove poll",
    option: (number: number) => `Option ${number}`,
    pollQuestion: "Write your question as the text of the post.",
    addOption: "Add option",
    removeOption: (number: number) => `Remove option ${number}`,
    runs: "Duration",
    severalChoices: "Multiple choice",
    hiddenTotals: "Hide results until the poll ends",
    votesRestart: "Changing the poll resets all votes.",

    // Options
    addWarning: "Add a content warning",
    removeWarning: "Remove content warning",
    warning: "Content warning",
    visibility: "Who can see it",
    language: "Language",
    addTime: "Post later",
    removeTime: "Post now instead",
    time: "Time",
    tooSoon: "Choose a time at least 5 minutes from now.",

    // Drafts and scheduled posts
    drafts: "Drafts",
    continue: "Continue",
    scheduled: "Scheduled posts",
    cancel: "Cancel",

    // The menu of a post
    edit: "Edit",
    delete: "Delete",
    deleteQuestion: "Delete this post? It will be removed for everyone.",
    rewrite: "Delete and redraft",
    rewriteQuestion: "Delete this post and redraft it? It will lose its likes, reposts and replies.",
    keep: "Keep it",
    deleted: "Deleted",
    pin: "Pin to profile",
    unpin: "Unpin from profile",
    pinned: "Pinned to your profile",
    unpinned: "Unpinned",
    mute: "Mute this conversation",
    unmute: "Unmute this conversation",
    muted: "You won’t be notified about this conversation",
    unmuted: "You’ll be notified about this conversation again",
    share: "Share",
    copyLink: "Copy link",
    copied: "Link copied",
    why: "Why am I seeing this?",

    // Earlier versions
    edits: "Edit history",
    fileRemoved: "This version had a file that was removed later.",
    editsHint: "Added words are underlined and removed words are crossed out.",
    empty: "No text"
  },

  // Account
  signingIn: "Logging you in",
  notSignedIn: "You’re not logged in",
  notSignedInHint: "Your session may have expired.",
  logInFirst: "Log in to see this page",
  loggedOut: (name: string) => `@${name} was logged out. Log in again to continue.`,
  logOut: "Log out",

  // Larger areas have their own files.
  refusals,
  relations,
  setup,
  threads
}

/** The texts that load with their pages (Areas.ts). */
export type AreaTexts = WordsOf<{
  admin: typeof admin
  community: typeof community
  conversations: typeof conversations
  emojiPicker: typeof emojiPicker
  firstSteps: typeof firstSteps
  formatting: typeof formatting
  forYou: typeof forYou
  groups: typeof groups
  insights: typeof insights
  lists: typeof lists
  log: typeof log
  mail: typeof mail
  moderation: typeof moderation
  notified: typeof notified
  operations: typeof operations
  personDialogs: typeof personDialogs
  preferences: typeof preferences
  push: typeof push
  quotes: typeof quotes
  audience: typeof audience
  drafts: typeof drafts
  reasons: typeof reasons
  replies: typeof replies
  reports: typeof reports
  sanctions: typeof sanctions
  searchTips: typeof searchTips
  secondFactor: typeof secondFactor
  server: typeof server
  signUp: typeof signUp
  transfer: typeof transfer
  video: typeof video
}>

export type Words = WordsOf<typeof en> & { readonly areas?: AreaTexts }
