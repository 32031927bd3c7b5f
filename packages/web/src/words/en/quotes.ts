/** Texts about quotes. */
export const quotes = {
  quote: "Quote",
  notAllowed: "You can’t quote this post",
  remove: "Remove the quoted post",
  policy: "Who can quote",
  newPosts: "Who can quote new posts",
  thisPost: "This post can be quoted by",
  earlierStay: "Quotes that exist already stay. You can remove your post from each of them.",
  revoke: "Remove my post from this quote",
  revokeQuestion: "Remove your post from this quote? This can’t be undone.",
  none: "No quotes yet",
  list: "See quotes",
  ownHint: "You can remove your post from any quote in its menu. After a block, the quote is listed without its text.",
  hidden: "The quotes are hidden from you",
  policies: { public: "Anyone", followers: "My followers", nobody: "Only me" },
  choices: { public: "Anyone can quote", followers: "Followers can quote", nobody: "No quotes" }
}
