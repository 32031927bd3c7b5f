/** Texts of the page about disk space. */
export const storage = {
  title: "存储",
  hint: "可用空间、占用情况和成员配额",
  space: "空间",
  free: (free: string, total: string): string => `可用 ${free}，共 ${total}`,
  reserve: (reserve: string): string => `剩余 ${reserve} 时停止上传，以便仍可发帖和删除。`,
  used: (media: string, database: string): string => `上传内容占用 ${media}，数据库占用 ${database}。`,
  unmeasured: (count: string): string => `仍在统计的上传：${count}`,
  partial: "服务器的一部分没有响应，因此缺少其账号。",
  quota: "配额",
  quotaHint: "仅适用于新的上传，不会删除任何内容。",
  megabytes: "每个账号的空间（MB）",
  megabytesHint: "0 表示不限制。",
  largest: "占用最多的账号",
  largestHint: "删除账号后一小时内释放空间，删除帖子后约一天释放。",
  account: "账号",
  size: "大小",
  uploads: (count: string): string => `上传：${count}`
}
