import type { ProblemTexts } from "./en.ts"

const freeSpace = "请释放空间或扩容磁盘。在管理后台的“存储”中可以查看谁在占用空间，并设置配额。"

const makeBackups =
  "设置 BACKUP_TO 以便每晚备份到数据文件夹之外，或运行“rookery backup”。如果你用其他工具备份，请设置 BACKUP_WARN_DAYS=0。"

const endTransaction =
  "请在相应程序中结束该事务，或在 PostgreSQL 中运行“SELECT pg_terminate_backend(PID)”，这会丢弃其更改。"

export const problems: ProblemTexts = {
  kinds: {
    "disk-low": {
      text: ({ folder, freeBytes, reserveBytes }) =>
        `${folder} 所在的磁盘快满了。可用空间：${freeBytes}。降至 ${reserveBytes} 时将停止上传和备份。`,
      advice: freeSpace
    },
    "disk-full": {
      text: ({ folder, freeBytes, reserveBytes }) =>
        `${folder} 所在的磁盘已满，无法再上传或备份。可用空间：${freeBytes}。预留空间：${reserveBytes}。`,
      advice: freeSpace
    },
    "database-full": {
      text: () => "数据库的磁盘已满，无法写入。",
      advice: "请在 PostgreSQL 所在的机器上释放空间或扩容磁盘。切勿删除数据库的文件。"
    },
    "backup-failed": {
      text: ({ reason }) => `夜间备份失败：${reason}`,
      advice: "请排除故障原因。服务器会自动重试；运行“rookery backups now”可立即重试。"
    },
    "backup-old": {
      text: ({ writtenAt }) => `最近一次完整备份的日期是 ${writtenAt}。`,
      advice: makeBackups
    },
    "backup-none": {
      text: () => "此服务器还没有创建过备份。",
      advice: makeBackups
    },
    "backup-only-local": {
      text: ({ folder }) => `最近的备份只存放在 ${folder} 中，会随这台机器一起丢失。`,
      advice: "请把 BACKUP_TO 设为存储桶或另一块磁盘。或者定期运行“rookery backup”，并把文件保存在另一台机器上。"
    },
    "media-missing": {
      text: ({ folder }) => `${folder} 中缺少已上传的文件。该文件夹可能在替换容器时丢失了。`,
      advice: "请将 MEDIA_FOLDER 放在所有进程共享的持久卷上，或使用存储桶，然后从原文件夹或备份中恢复文件。"
    },
    "clock-jumped": {
      text: ({ endAt, fromAt, toAt }) =>
        `服务器时钟从 ${fromAt} 跳到了 ${toAt}。可能是时钟有误，也可能是服务器曾经关机。旧数据的删除已暂停，最迟到 ${endAt} 恢复。`,
      advice: "如果时间有误，请更正并重启服务器。如果时间正确，请在管理页面确认，或运行“rookery clock confirm”。"
    },
    "clock-set-back": {
      text: ({ fromAt, toAt }) =>
        `服务器时钟从 ${fromAt} 回拨到了 ${toAt}。此前的帖子保留原日期，新帖子显示在它们上方。`,
      advice: "如果时间仍然有误，请更正。然后重启服务器，并在管理页面确认时间，或运行“rookery clock confirm”。"
    },
    "clock-differs": {
      text: ({ differenceMillis, machine }) =>
        `${machine} 的时钟与数据库的时钟相差 ${differenceMillis}。时间线可能漏掉帖子。`,
      advice: "请在两台机器上启用时间同步服务（NTP）。"
    },
    "writer-open": {
      text: ({ ageMillis, name, pid }) =>
        `PID 为 ${pid}（${name}）的数据库连接有一个写事务已持续至少${ageMillis}。可续传的流、关键词规则和对编辑内容的搜索都在等待它。`,
      advice: endTransaction
    },
    "reader-open": {
      text: ({ ageMillis, name, pid }) =>
        `PID 为 ${pid}（${name}）的数据库连接有一个事务已持续${ageMillis}。它可能阻碍 VACUUM、新分区和升级。`,
      advice: endTransaction
    },
    "transaction-prepared": {
      text: ({ ageMillis, name }) =>
        `预备事务 ${name} 已持续${ageMillis}。可续传的流、关键词规则和对编辑内容的搜索都在等待它。`,
      advice: "请让相应程序完成该事务，或在 PostgreSQL 中运行“ROLLBACK PREPARED 'NAME'”，这会丢弃其更改。"
    },
    "partition-blocked": {
      text: ({ name, pid }) => `PID 为 ${pid}（${name}）的数据库连接阻止了新帖子分区的创建，该分区已逾期一天以上。`,
      advice: endTransaction
    },
    "slot-lags": {
      text: ({ name, walBytes }) => `复制槽 ${name} 严重滞后。PostgreSQL 为它保留了 ${walBytes} 的 WAL，可能占满磁盘。`,
      advice: "请查看使用该复制槽的副本或程序的日志。"
    },
    "slot-unused": {
      text: ({ ageMillis, name, walBytes }) =>
        `复制槽 ${name} 已有${ageMillis}未被使用。PostgreSQL 为它保留了 ${walBytes} 的 WAL，可能占满磁盘。`,
      advice:
        "请启动使用该复制槽的副本或程序。如果它已不存在，请在 PostgreSQL 中运行“SELECT pg_drop_replication_slot('NAME')”。"
    },
    "job-fails": {
      text: ({ job, reason }) => `后台任务 ${job} 持续失败：${reason}`,
      advice: "详情见服务器日志。任务会自动重试。"
    },
    "job-hangs": {
      text: ({ job }) => `后台任务 ${job} 长时间未完成。`,
      advice: "请在服务器日志中搜索它的名称。如果没有记录，请重启服务器。"
    },
    "cell-unavailable": {
      text: ({ name }) => `单元或数据中心 ${name} 不可用，其成员无法使用服务器。`,
      advice: "请启动它或修复连接。在其机器上运行“rookery doctor”可了解详情。"
    }
  },
  unknown: {
    text: ({ kind }) => `较新版本的 Rookery 报告了一个问题：${kind}`,
    advice: "完成升级后即可查看详情。"
  },
  mail: {
    subject: ({ server }) => `${server} 需要你处理`,
    body: ({ link, list, server, username }) => `${username}，你好：

${server} 发现了问题。

${list}

问题持续期间不会再次提醒。当前状态见：

${link}`
  }
}
