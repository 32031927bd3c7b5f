/** Texts of the page for the cluster. They load with it (cluster/Texts.ts). */
import type { cluster as english } from "../../en/admin/cluster.ts"
import { counted, type WordsOf } from "../../Grammar.ts"

export const cluster: WordsOf<typeof english> = {
  allWell: "一切正常，无需处理。",
  moreAdvice: (count) => `其他待办：${count} 项`,
  stale: (time) => `服务器没有响应。这是 ${time} 时的状态。`,
  updated: (time) => `更新于 ${time}`,
  advice: {
    restore_server: (name) => `请恢复 ${name}：它没有响应。`,
    start_runner: "请启动一个运行节点：目前没有在运行的。",
    check_process: (address) => `请检查 ${address}：它已卡住或失去联系。若持续如此，请重启它。`,
    restore_link: (cell) => `请恢复与 ${cell} 的链路。变更会一直等到链路恢复。`,
    replace_process: (address) => `请替换 ${address}：它已意外退出。`,
    use_more_cores: "请使用更多核心：用 --fronts 2 启动 Rookery。",
    add_runner: "请添加一个运行节点。分片会在几秒内迁移过去。",
    add_front: "请添加一个前端节点：现有的过于繁忙。",
    raise_entities: "请调高 RESIDENT_ENTITIES_MAX 或添加运行节点：Actor 正在拒收消息。",
    raise_timelines: "请调高 RESIDENT_TIMELINES_MAX 或添加运行节点：内存放不下这些时间线。",
    raise_graph: "请调高 GRAPH_MEGABYTES_MAX：内存放不下关注关系。",
    raise_pool: "如果 Postgres 的 CPU 有余量，请调高 DATABASE_POOL_MAX；否则请换更大的机器或添加单元。",
    add_shards: "请增加分片：每个运行节点至少应有四个。",
    upgrade_process: (address) => `请检查 ${address}：它没有上报。可能运行的是旧版本，或已卡住。`,
    check_cell: (cell) => `请检查 ${cell} 的前端节点：该单元没有响应。`,
    upgrade_cell: (cell) => `请检查 ${cell}：它运行的是旧版本，或没有前端节点。`
  },
  states: {
    healthy: "正常",
    starting: "正在启动",
    draining: "正在排空",
    attention: "需要处理",
    not_reporting: "未上报",
    silent: "无响应",
    gone: "已退出"
  },
  cells: "单元",
  cellsHint: "选择一个以查看其链路和内部情况",
  cell: (name) => `单元 ${name}`,
  link: {
    between: (one, other) => `${one} 与 ${other} 之间的链路：`,
    detour: (from, other) => `从 ${from} 无法访问；${other} 可以访问`,
    restore: (detour) => `${detour}。请恢复链路：变更会一直等到链路恢复。`,
    lag: "延迟",
    backlog: "积压",
    cut: "中断"
  },
  parts: "进程和服务器",
  process: "进程",
  singleHint: "一个进程同时充当前端节点和运行节点：处理请求并承载所有 Actor。",
  fronts: "前端节点",
  runners: "运行节点",
  runner: "运行节点",
  shards: "分片",
  servers: "服务器",
  frontCount: counted("zh", { other: "# 个前端节点" }),
  runnerCount: counted("zh", { other: "# 个运行节点" }),
  shardCount: counted("zh", { other: "# 个分片" }),
  followers: counted("zh", { other: "# 位粉丝" }),
  load: "负载",
  requests: (rate) => `${rate} 请求/秒`,
  commands: (rate) => `${rate} 命令/秒`,
  messages: (rate) => `${rate} 消息/秒`,
  activeQueries: (count) => `活动查询：${count}`,
  connections: "连接",
  mapHint: "每个方格是一个分片，标记与它所在的运行节点相同。",
  shard: (number) => `分片 ${number}`,
  noRunner: "无运行节点",
  moved: (count) => `刚迁移：${count}`,
  withoutRunner: (count) => `无运行节点：${count}`,
  actors: "Actor",
  actorsHint: "内存中的数量及其工作情况",
  actorJobs: {
    author: "每个正在发帖的账号一个。按顺序提交帖子并投递。",
    postOwner: "每个正在变化的帖子一个。为点赞、投票、编辑和删除排定顺序。",
    userTimeline: "每位近期读者一个。保存其主页时间线，以及关注和隐藏的人。",
    session: "每位在线用户一个。把实时事件发送到其前端节点。"
  },
  timelines: "内存中的时间线",
  partOf: (part, whole) => `${part} / ${whole}`,
  deliveries: "每秒投递",
  postgresReads: "需要 Postgres 的读取",
  pulled: {
    title: "拉取模式的作者",
    hint: "他们的帖子在读取时间线时才合并进来",
    none: "没有。所有帖子都推送给粉丝。",
    unknown: "Postgres 无响应期间无法得知。",
    more: (count) => `另有 ${count} 位`
  },
  way: {
    title: "帖子的路径",
    hint: "依据当前的粉丝和分片得出，并非历史记录",
    field: "公开帖子的链接或 ID",
    show: "显示",
    newest: "最新帖子",
    notFound: "没有这样的公开帖子。",
    unreachable: "该帖子所在的单元没有响应。",
    postBy: (name) => `${name} 的帖子`,
    author: "由其 Author Actor 保存",
    group: (name) => `群组 ${name} 将其转给成员`,
    delivery: "送达粉丝",
    singleProcess: "唯一的进程",
    owns: "帖子归属于此",
    has: "已有此帖子",
    lacks: "没有此帖子",
    modes: {
      push: "推送",
      pull: "拉取",
      both: "推送并拉取"
    },
    reasons: {
      few_followers: (limit) => `粉丝达到 ${limit} 位才改为拉取。`,
      many_followers: (limit) => `已达到 ${limit} 位粉丝的阈值。`,
      had_many_followers: (limit) => `以前粉丝更多，低于 ${limit} 位时恢复推送。`,
      set_by_operator: "由运维人员手动设置。",
      changing: "正在推送与拉取之间切换。"
    }
  }
}
