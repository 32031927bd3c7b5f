/** Texts about the ranked timeline. */
export const forYou = {
  hint: "Tune your recommendations",
  adjust: "Adjust this timeline",
  end: "Below are the best earlier posts, which you have seen or missed.",
  lookAgain: "Look for more",
  isOff: "This server has turned “For you” off",
  reasons: {
    follow: (name: string) => `You follow ${name}`,
    hashtag: (tag: string) => `You follow #${tag}`,
    like: (name: string) => `${name} liked this`,
    repost: (name: string) => `${name} reposted this`,
    reply: (name: string) => `${name} replied to this`,
    similar_likes: "Liked by people who like what you like",
    community: "Trending in your community",
    popular: "Popular on this server",
    small_account: "New from a small account",
    recent: "Recent on this server",
    related_posts: "Often liked together with posts that you liked",
    common_list: "The server is busy: everybody gets this list"
  },
  score: (score: string) => `Score ${score}`,
  showLess: "Show less like this",
  showingLess: "You will see less from this author and these hashtags",
  showLessHint: "Choose this in the menu of a post to see less from its author and its hashtags.",
  forget: (count: number) => `Undo for all posts (${count})`,
  strangers: "Posts by people you don’t follow",
  shares: {
    none: "None",
    few: "A quarter",
    half: "Half",
    most: "Three quarters"
  },
  languages: "Languages",
  languagesHint:
    "Without a choice you see all languages. People you follow, and posts that name no language, always appear.",
  addLanguage: "Add a language",
  removeLanguage: (name: string) => `Remove ${name}`,
  tuning: {
    learning: "Learning",
    weights: "Weights",
    weightsHint: "How much each source counts in the ranking.",
    learn: "Learn from this server",
    learnHint: "“For you” adapts its time scales and weights to what members like. Otherwise they stay fixed.",
    hint: "How well it ranks, and what it has learned",
    hitRate: "Hit rate",
    popularity: "Popular posts alone",
    about: "How often a post was among a person’s first 20 just before they liked, reposted or answered it.",
    trials: "Engagements replayed",
    none:
      "Nothing is measured yet. The server learns once an hour, when established accounts have liked, reposted or answered posts.",
    source: "Source",
    weight: "Weight",
    origin: "Set by",
    origins: { default: "Default", learned: "Learning", setting: "Operator" },
    sources: {
      followed_account: "From followed accounts",
      followed_hashtag: "With followed hashtags",
      followees_engaged: "Liked by followed accounts"
    }
  },
  ownerSwitch: "Offer “For you”",
  ownerHint: "A ranked timeline beside the chronological one. It uses the likes, reposts and replies of the last days."
}
