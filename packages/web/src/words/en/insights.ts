/** Texts about charts, and the review of trends. */
export const insights = {
  charts: "Analytics",
  chartsHint: "Members, sign-ups, activity and retention",
  utcDays: "Days begin at midnight UTC.",
  period: "Period",
  before: (n: string) => `Previous period: ${n}`,
  measures: {
    members: "Members",
    new_users: "Sign-ups",
    active_users: "Active people",
    active_app_users: "Active people in apps",
    statuses: "Posts",
    interactions: "Likes, reposts and replies",
    opened_reports: "Reports"
  },
  retention: "Retention",
  retentionHint: "How many of those who joined in one month were active in each later month.",
  joined: "Joined",
  trends: "Trends",
  trendsHint: "Approve or reject what becomes popular",
  needReview: "Show only approved trends",
  kinds: {
    tags: "Hashtags",
    statuses: "Posts",
    links: "Links",
    publishers: "Websites"
  },
  none: "Nothing is trending right now",
  approve: "Approve",
  reject: "Reject",
  approved: "Approved",
  rejected: "Rejected",
  waiting: "Hidden until approved",
  unreviewed: "Shown, not reviewed"
}
