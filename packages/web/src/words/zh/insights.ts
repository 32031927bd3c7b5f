/** Texts about charts, and the review of trends. */
export const insights = {
  charts: "统计",
  chartsHint: "成员、注册、活跃度和留存",
  utcDays: "每天从 UTC 零点开始。",
  period: "时间段",
  before: (n: string) => `上一时间段：${n}`,
  measures: {
    members: "成员",
    new_users: "注册",
    active_users: "活跃人数",
    active_app_users: "应用活跃人数",
    statuses: "帖子",
    interactions: "点赞、转发和回复",
    opened_reports: "举报"
  },
  retention: "留存",
  retentionHint: "某个月加入的人中，在之后各月仍然活跃的比例。",
  joined: "加入月份",
  trends: "热门",
  trendsHint: "批准或拒绝热门内容",
  needReview: "只显示已批准的热门内容",
  kinds: {
    tags: "话题",
    statuses: "帖子",
    links: "链接",
    publishers: "网站"
  },
  none: "目前没有热门内容",
  approve: "批准",
  reject: "拒绝",
  approved: "已批准",
  rejected: "已拒绝",
  waiting: "批准前不显示",
  unreviewed: "已显示，未审核"
}
