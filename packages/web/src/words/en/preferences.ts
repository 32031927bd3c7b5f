/** Texts of the settings. */
export const preferences = {
  profile: {
    title: "Profile",
    hint: "Name, pictures, bio",
    name: "Name",
    note: "About you",
    picture: "Profile picture",
    header: "Header picture",
    choosePicture: "Choose a picture",
    cropArea: "Part of the picture to keep",
    cropHint: "Drag the picture, or move it with the arrow keys.",
    zoom: "Zoom",
    removePicture: "Remove picture",
    fields: "More about you",
    fieldsHint: "For example, your website or your pronouns.",
    websites: "Websites that you write for",
    websitesHint:
      "One on each line. If a page there names you in its fediverse:creator tag, its preview links to your profile.",
    fieldName: "Label",
    fieldValue: "Content",
    tags: "Featured hashtags",
    tagsHint: "These appear on your profile and link to your posts.",
    addTag: "Add a hashtag",
    add: "Add",
    removeTag: (name: string) => `Remove #${name}`,
    see: "View my profile"
  },
  privacy: {
    title: "Privacy",
    hint: "Who can find you and read your posts",
    found: "Your account",
    locked: "Approve followers",
    lockedHint: "People need your approval to follow you and see your followers-only posts.",
    discoverable: "Suggest me to others",
    discoverableHint:
      "Your profile can appear in suggestions of who to follow, and your posts in trends and in “For you” of people who don’t follow you.",
    indexable: "Include my posts in search",
    indexableHint: "Anyone on this server can search your public posts.",
    hideFollows: "Hide my follows and followers",
    hideFollowsHint: "Others can’t see who you follow or who follows you.",
    presence: "Show when I’m online",
    presenceHint: "Your followers can see this in apps that support it.",
    posting: "New posts",
    visibility: "Default visibility",
    sensitive: "Mark my pictures as sensitive",
    sensitiveHint: "They stay hidden until someone taps them."
  },
  notifications: {
    title: "Notifications",
    hint: "Notifications from people you may not know can be held for review or ignored.",
    short: "Who can notify you",
    from: {
      forNotFollowing: "People you don’t follow",
      forNotFollowers: "People who don’t follow you",
      forNewAccounts: "Accounts less than a month old",
      forPrivateMentions: "Unsolicited messages"
    },
    actions: { accept: "Show", filter: "Hold for review", drop: "Ignore" }
  },
  appearance: {
    title: "Appearance",
    hint: "Theme, language, text size",
    theme: "Theme",
    themes: { system: "System default", light: "Light", dark: "Dark" },
    size: "Text size",
    sizes: { small: "Small", normal: "Normal", large: "Large", larger: "Extra large" },
    language: "Language",
    motion: "Reduce motion",
    motionHint: "Animated pictures only play when you open them."
  },
  mutes: {
    title: "Muted people",
    hint: "You don’t see their posts",
    empty: "You haven’t muted anyone",
    emptyHint: "You can mute someone from the menu on their profile. They won’t be notified."
  },
  blocks: {
    title: "Blocked people",
    hint: "You don’t see each other",
    empty: "You haven’t blocked anyone",
    emptyHint: "You can block someone from the menu on their profile."
  },
  filters: {
    title: "Filters",
    hint: "Words you don’t want to see",
    empty: "You have no filters yet",
    emptyHint: "A filter hides posts that contain words you choose.",
    create: "New filter",
    edit: "Edit filter",
    remove: "Delete filter",
    words: "Words or phrases",
    wordsHint: "One per line.",
    wholeWords: "Match whole words only",
    name: "Name",
    nameHint: "Shown in place of a hidden post. If you leave it empty, the words are shown.",
    where: "Where to filter",
    contexts: {
      home: "Home and lists",
      notifications: "Notifications",
      public: "Explore and hashtags",
      thread: "Threads",
      account: "Profiles"
    },
    action: "What to do with matching posts",
    actions: { warn: "Hide behind a warning", hide: "Hide completely", blur: "Hide only their pictures" },
    until: "Duration",
    durations: { 0: "Until I delete it", 3600: "1 hour", 86400: "1 day", 604800: "1 week", 2592000: "30 days" },
    expired: "Expired",
    ends: (when: string) => `Expires ${when}`
  },
  account: {
    title: "Account",
    hint: "Password, sessions, your data",
    passwords: {
      title: "Password",
      mailTo: (email: string) => `If you forget it, we can send a link to ${email}.`,
      noMail: "Keep it somewhere safe. This server can’t email you a reset link.",
      current: "Your password",
      next: "New password",
      nextHint: "At least 8 characters. A few random words are easy to remember and hard to guess.",
      change: "Change password",
      changed: "Password changed. Other apps and browsers have been logged out.",
      wrong: "That password is incorrect.",
      short: "That’s too short. Use at least 8 characters.",
      long: "That’s too long. Use at most 128 characters.",
      easy: "That’s too easy to guess. Choose another one."
    },
    logins: {
      title: "Where you’re logged in",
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
      download: "Download"
    },
    removal: {
      title: "Delete account",
      open: "Delete account",
      meaning:
        "Your profile disappears immediately. Your posts, pictures, follows, likes and messages are permanently deleted within minutes. If something was reported, moderators keep a copy of it for a time. Download your data first if you want to keep it.",
      name: (name: string) => `No one, including you, will be able to use the name ${name} again.`,
      confirm: "Delete permanently",
      cancel: "Keep my account",
      done: "Your account has been deleted"
    }
  }
}
