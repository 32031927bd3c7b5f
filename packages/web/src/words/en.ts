/** The texts of the app in English. Other languages have the same fields. */
import { conversations } from "./en/conversations.ts"
import { lists } from "./en/lists.ts"
import { moderation } from "./en/moderation.ts"
import { notified } from "./en/notified.ts"
import { operations } from "./en/operations.ts"
import { preferences } from "./en/preferences.ts"
import { relations } from "./en/relations.ts"
import { setup } from "./en/setup.ts"
import { threads } from "./en/threads.ts"
import { transfer } from "./en/transfer.ts"
import { viewer } from "./en/viewer.ts"
import { counted, type WordsOf } from "./grammar.ts"

const posts = counted("en", { one: "# post", other: "# posts" })
const people = counted("en", { one: "# person", other: "# people" })

const found = counted("en", { one: "# person found", other: "# people found" })

export const en = {
  // Navigation
  home: "Home",
  explore: "Explore",
  search: "Search",
  notifications: "Notifications",
  bookmarks: "Bookmarks",
  favourites: "Likes",
  profile: "Profile",
  settings: "Settings",
  about: "About",
  logIn: "Log in",
  signUp: "Create account",
  skipToContent: "Skip to content",
  back: "Back",
  mainMenu: "Main menu",
  close: "Close",
  cancel: "Cancel",
  save: "Save",
  saved: "Saved",

  // States
  loading: "Loading",
  notLoaded: "This could not be loaded.",
  tryAgain: "Try again",
  offline: "Offline. Showing what was loaded.",
  allCaughtUp: "You are all caught up",
  readUntil: (when: string) => `You had read until ${when}`,
  whileAway: "While you were away",
  awayPosts: (count: number, from: number) => `${posts(count)} from ${people(from)}`,
  manyPosts: (count: number) => `More than ${posts(count)}`,
  showNew: "Show new posts",
  friendsReplied: counted("en", { one: "# person you follow replied", other: "# people you follow replied" }),
  newerPosts: "Newer posts",
  next: "Next",
  previous: "Previous",
  endOfList: "That is everything",
  newPosts: counted("en", { one: "# new post", other: "# new posts" }),
  notDone: "That did not work. Try again.",
  pageMissing: "There is nothing at this address",
  pageMissingHint: "The post may have been deleted, or the link is not complete.",
  toStart: "Go to the start page",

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
  unlike: "Take back like",
  bookmark: "Bookmark",
  removeBookmark: "Remove bookmark",
  more: "More",
  reposted: (name: string) => `${name} reposted`,
  replyTo: (name: string) => `Reply to ${name}`,
  edited: "edited",
  showMore: "Show more",
  showLess: "Show less",
  showAnyway: "Show",
  hide: "Hide",
  sensitive: "Sensitive picture",
  filteredBy: (title: string) => `Filtered: ${title}`,
  picture: "Picture",
  visibility: { public: "Everybody", unlisted: "Everybody, but not in public timelines", private: "Followers", direct: "Only people mentioned" },
  replies: "Replies",
  likedBy: counted("en", { one: "# like", other: "# likes" }),
  repostedBy: counted("en", { one: "# repost", other: "# reposts" }),
  noReplies: "No replies yet",
  earlierMissing: "An earlier post was deleted, or you cannot see it.",
  replyCount: counted("en", { one: "# reply", other: "# replies" }),

  // Polls
  votes: counted("en", { one: "# vote", other: "# votes" }),
  vote: "Vote",
  pollEnded: "Final result",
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
  noPosts: (name: string) => `${name} has not posted anything yet`,
  lockedHint: "Approves followers",

  // Timelines
  homeEmpty: "Your timeline is empty",
  homeEmptyHint: "Follow some people, and their posts appear here.",
  findPeople: "Find people",
  tagEmpty: "Nobody has used this hashtag yet",
  publicEmpty: "Nobody has posted anything yet",
  bookmarksEmpty: "No bookmarks yet",
  bookmarksEmptyHint: "Bookmark a post to find it again. Nobody else sees your bookmarks.",
  favouritesEmpty: "No likes yet",
  popular: "Popular now",
  community: "Popular in your community",
  newest: "Newest",
  trending: "Trending",
  talking: (count: number) => `${people(count)} talking`,

  // Start and about
  welcome: (title: string) => `Welcome to ${title}`,
  serverPosts: posts,
  serverPeople: people,
  useAnyApp: "Any Mastodon app works with this server, too.",
  rules: "Rules",
  contact: "Contact",

  // Search
  searchFor: "Search for people, posts and hashtags",
  logInToSearch: "Log in to search posts, too",
  searchThese: "Search these posts",
  nothingFound: (text: string) => `Nothing found for “${text}”`,
  people: "People",
  hashtags: "Hashtags",
  searchTips: {
    title: "Search tips",
    phrase: "Exact words",
    without: "Without a word",
    from: "By one person",
    has: "With pictures or links",
    reply: "Only replies",
    language: "In one language",
    date: "By date"
  },

  write: {
    open: "Write",
    title: "New post",
    replyTitle: (name: string) => `Reply to ${name}`,
    editTitle: "Edit post",
    close: "Close",
    closeHint: "Your draft is saved",
    placeholder: "What is on your mind?",
    replyPlaceholder: "Write your reply",
    text: "Text of the post",
    post: "Post",
    schedule: "Schedule",
    save: "Save",
    sending: "Sending",
    left: counted("en", { one: "# character left", other: "# characters left" }),
    tooLong: counted("en", { one: "# character too many", other: "# characters too many" }),
    suggestions: counted("en", { one: "# suggestion", other: "# suggestions" }),
    draftRestored: "Your draft is back.",
    discard: "Start again",
    discarded: "Your draft is deleted",
    undo: "Undo",
    posted: "Posted",
    taken: "Taken back. Your text is still here.",
    saved: "Saved",
    scheduledFor: (when: string) => `Will be posted on ${when}`,
    show: "Show",
    logInFirst: "Log in to write",

    // What went wrong
    notSent: "The server did not answer. Your text is saved. Try again.",
    offline: "You are offline. Your text is saved. Post it when you are back.",
    tooMany: "You have posted a lot in a short time. Your text is saved. Try again in a few minutes.",
    loggedOut: "Your log-in has expired. Your text is saved. Log in and come back.",
    refused: (reason: string) => `The server did not take this: ${reason}`,
    noRoom: "This browser has no room for your draft. Do not close this page.",
    targetGone: "The post that this draft belongs to is gone. You can send the draft as a new post. Check who can see it.",
    parentMissing: "The post that you want to answer is gone.",

    // Pictures
    addPictures: "Add pictures",
    dropPictures: "Drop pictures here",
    describe: "Describe",
    described: "Described",
    pictureNumber: (number: number) => `(picture ${number})`,
    pictureSettings: (number: number) => `Description of picture ${number}`,
    description: "What is in the picture?",
    descriptionHint: "For people who cannot see it, and for search.",
    focus: "Tap what must stay visible when the picture is cut. Arrow keys move the point.",
    done: "Done",
    removePicture: (number: number) => `Remove picture ${number}`,
    moveEarlier: (number: number) => `Move picture ${number} earlier`,
    moveLater: (number: number) => `Move picture ${number} later`,
    sensitivePictures: "Hide pictures until somebody wants to see them",
    uploading: (name: string) => `Uploading ${name}`,
    uploadFailed: (name: string) => `${name} could not be uploaded.`,
    wrongType: (name: string) => `${name} is not a picture that can be posted.`,
    tooLarge: (name: string, limit: string) => `${name} is larger than ${limit}.`,
    picturesMax: (count: number) => `A post has at most ${count} pictures.`,
    pictureGone: "Some pictures of this draft are no longer on the server. Add them again.",

    // Polls
    addPoll: "Add a poll",
    removePoll: "Remove poll",
    option: (number: number) => `Option ${number}`,
    addOption: "Add option",
    removeOption: (number: number) => `Remove option ${number}`,
    runs: "Runs for",
    severalChoices: "Several choices",
    hiddenTotals: "Hide results until the end",
    votesRestart: "If you change the poll, all votes are deleted.",

    // Options
    addWarning: "Add a content warning",
    removeWarning: "Remove content warning",
    warning: "Content warning",
    visibility: "Who can see it",
    language: "Language",
    addTime: "Post later",
    removeTime: "Post now instead",
    time: "Time",
    tooSoon: "Choose a time that is at least 5 minutes from now.",

    // Drafts and scheduled posts
    draftsTitle: "Drafts and scheduled posts",
    drafts: "Drafts",
    draftsEmpty: "No drafts",
    draftsEmptyHint: "What you do not finish stays here, in this browser.",
    continue: "Continue",
    discardQuestion: "Delete this draft?",
    cancelQuestion: "Delete this post? It will not appear.",
    scheduled: "Scheduled posts",
    scheduledEmpty: "Nothing is scheduled",
    scheduledEmptyHint: "While you write a post, the clock lets you choose when it appears.",
    changeTime: "Change time",
    cancel: "Cancel",

    // The menu of a post
    edit: "Edit",
    delete: "Delete",
    deleteQuestion: "Delete this post? It disappears for everybody.",
    rewrite: "Delete and write again",
    rewriteQuestion: "Delete this post and write it again? Its likes, reposts and replies are lost.",
    keep: "Keep it",
    deleted: "Deleted",
    pin: "Pin to profile",
    unpin: "Unpin from profile",
    pinned: "Pinned to your profile",
    unpinned: "No longer pinned",
    mute: "Mute this conversation",
    unmute: "Unmute this conversation",
    muted: "You get no more notifications from this conversation",
    unmuted: "You get notifications from this conversation again",
    copyLink: "Copy link",
    copied: "Link copied",
    why: "Why do I see this?",

    // Why a post is shown
    whyOwn: "You wrote it.",
    whyFollow: (name: string) => `You follow ${name}.`,
    whyRepost: (name: string) => `You follow ${name}, who reposted it.`,
    whyOwnRepost: "You reposted it.",
    whyTag: (tag: string) => `You follow the hashtag #${tag}.`,
    whyTagPage: (tag: string) => `It has the hashtag #${tag}.`,
    whyList: (name: string) => `${name} is on this list.`,
    whyPublic: "This page shows the newest public posts of everybody.",
    whyPopular: "Many people talk about it now.",
    whyCommunity: "It is popular among people near you in the network of follows.",
    whySearch: "It matches your search.",
    whyBookmark: "You bookmarked it.",
    whyLike: "You liked it.",
    whyProfile: (name: string) => `You opened the profile of ${name}.`,
    whyThread: "It belongs to the conversation that you opened.",
    whyUnknown: "It is on the page that you opened.",

    // Earlier versions
    edits: "Versions",
    editsHint: "Added words are underlined, removed words are crossed out.",
    empty: "No text"
  },

  // Account
  signingIn: "Logging you in",
  notSignedIn: "You are not logged in",
  notSignedInHint: "The log-in may have expired.",
  logInFirst: "Log in to see this page",
  loggedOut: (name: string) => `@${name} was logged out. Log in again to continue.`,
  logOut: "Log out",

  account: {
    title: "Account",
    hint: "Password, log-ins, your data",
    passwords: {
      title: "Password",
      mailTo: (email: string) => `If you forget it, we can send a link to ${email}.`,
      noMail: "Keep it in a safe place. This server cannot send you a new one by e-mail.",
      current: "Your password",
      next: "New password",
      nextHint: "At least 8 characters. A few random words are easy to remember and hard to guess.",
      change: "Change password",
      changed: "Your password is changed. Other apps and browsers are logged out.",
      wrong: "This is not your password.",
      short: "This is too short. It needs at least 8 characters.",
      long: "This is too long. At most 128 characters are possible.",
      easy: "This is easy to guess. Take another one.",
      tooMany: "Too many wrong passwords. Try again in some minutes."
    },
    logins: {
      title: "Where you are logged in",
      thisOne: "This browser",
      since: (when: string) => `Logged in ${when}`,
      lastUsed: (day: string) => `Last used ${day}`,
      showAll: (count: number) => `Show all ${count}`,
      end: "Log out",
      endAll: "Log out everywhere else"
    },
    archive: {
      title: "Your data",
      hint: "One file with your profile, posts, pictures and lists. Only you can download it.",
      download: "Download",
      tooMany: "You can do this five times a day. Try again tomorrow."
    },
    people: {
      title: "Bring people with you",
      hint: "Other servers let you export whom you follow, block and mute. Choose such a CSV file. People who are not here are left out.",
      kinds: { follow: "People to follow", block: "People to block", mute: "People to mute" },
      choose: "Choose file",
      running: (done: number, total: number) => `${done} of ${total}. Stay on this page.`,
      ended: (done: number, unknown: number, isLimited: boolean) =>
        `${found(done)}, ${unknown} not here.${isLimited ? " That is all for today. Continue tomorrow with the same file." : ""}`,
      unreadable: "This could not be finished. Try again with the same file."
    },
    removal: {
      title: "Delete account",
      open: "Delete account",
      meaning: "Your profile disappears at once. Your posts, pictures, follows, likes and messages are deleted for ever, within minutes. Download your data first if you want to keep it.",
      name: (name: string) => `Nobody else can have the name ${name} afterwards, and neither can you.`,
      confirm: "Delete for ever",
      cancel: "Keep my account",
      done: "Your account is deleted"
    }
  },

  // Larger areas have their own files.
  conversations,
  lists,
  moderation,
  notified,
  operations,
  preferences,
  relations,
  setup,
  threads,
  transfer,
  viewer
}

export type Words = WordsOf<typeof en>
