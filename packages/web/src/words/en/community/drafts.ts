/** Texts of the page that lists drafts and scheduled posts. */
export const drafts = {
  cancelQuestion: "Delete this scheduled post? It won’t be published.",
  changedElsewhere: "This was changed elsewhere after you began to edit it. Saving replaces that change.",
  changeTime: "Change time",
  discardQuestion: "Delete this draft?",
  draftsEmpty: "No drafts",
  draftsEmptyHint: "Unfinished posts are saved here, in this browser.",
  draftsTitle: "Drafts and scheduled posts",
  heldTitle: "Held posts",
  review: { pending: "Waiting for approval", approved: "Approved", rejected: "Rejected", failed: "Not published" },
  reviewHint: {
    pending: "Only you and the moderators can see this post. If nobody decides within 30 days, it is deleted.",
    rejected: "This post won’t be published. It is deleted after 30 days."
  },
  scheduledEmpty: "No scheduled posts",
  scheduledEmptyHint: "To schedule a post, choose “More” and then “Post later” while writing it."
}
