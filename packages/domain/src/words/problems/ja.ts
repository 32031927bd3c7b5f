import type { ProblemTexts } from "./en.ts"

const freeSpace =
  "空き容量を増やすか、ディスクを拡張してください。管理画面の「ストレージ」で使用状況を確認し、容量の上限を設定できます。"

const makeBackups =
  "データフォルダーの外へ毎晩バックアップするには BACKUP_TO を設定するか、「rookery backup」を実行してください。別のツールでバックアップしている場合は BACKUP_WARN_DAYS=0 を設定してください。"

const endTransaction =
  "そのプログラムでトランザクションを終了するか、PostgreSQL で「SELECT pg_terminate_backend(PID)」を実行してください。実行すると、その変更は破棄されます。"

export const problems: ProblemTexts = {
  kinds: {
    "disk-low": {
      text: ({ folder, freeBytes, reserveBytes }) =>
        `${folder} のディスクの空きが少なくなっています。空き容量: ${freeBytes}。${reserveBytes} になるとアップロードとバックアップが停止します。`,
      advice: freeSpace
    },
    "disk-full": {
      text: ({ folder, freeBytes, reserveBytes }) =>
        `${folder} のディスクがいっぱいのため、アップロードとバックアップを受け付けていません。空き容量: ${freeBytes}。予備領域: ${reserveBytes}。`,
      advice: freeSpace
    },
    "database-full": {
      text: () => "ディスクがいっぱいのため、データベースに書き込めません。",
      advice:
        "PostgreSQL のマシンの空き容量を増やすか、ディスクを拡張してください。データベースのファイルは削除しないでください。"
    },
    "backup-failed": {
      text: ({ reason }) => `夜間のバックアップに失敗しました: ${reason}`,
      advice:
        "原因を取り除いてください。サーバーは自動で再試行します。「rookery backups now」ですぐに試すこともできます。"
    },
    "backup-old": {
      text: ({ writtenAt }) => `最後の完全なバックアップの日時は ${writtenAt} です。`,
      advice: makeBackups
    },
    "backup-none": {
      text: () => "このサーバーはまだバックアップを作成していません。",
      advice: makeBackups
    },
    "backup-only-local": {
      text: ({ folder }) => `最近のバックアップは ${folder} にしかなく、このマシンとともに失われます。`,
      advice:
        "BACKUP_TO にバケットか別のディスクを設定してください。または「rookery backup」を定期的に実行し、ファイルを別のマシンに保管してください。"
    },
    "media-missing": {
      text: ({ folder }) =>
        `アップロードされたファイルが ${folder} にありません。コンテナの置き換え時にフォルダーが失われた可能性があります。`,
      advice:
        "MEDIA_FOLDER をすべてのプロセスが共有する永続ボリュームに置くか、バケットを使ってください。その後、以前のフォルダーかバックアップからファイルを戻してください。"
    },
    "clock-jumped": {
      text: ({ endAt, fromAt, toAt }) =>
        `サーバーの時計が ${fromAt} から ${toAt} に飛びました。時計が間違っているか、サーバーが停止していました。古いデータの削除を最長で ${endAt} まで停止します。`,
      advice:
        "時刻が間違っている場合は、修正してサーバーを再起動してください。正しい場合は、管理画面または「rookery clock confirm」で確定してください。"
    },
    "clock-set-back": {
      text: ({ fromAt, toAt }) =>
        `サーバーの時計が ${fromAt} から ${toAt} に戻されました。それ以前の投稿の日時は変わらず、新しい投稿はその上に表示されます。`,
      advice:
        "時刻がまだ間違っている場合は修正してください。その後サーバーを再起動し、管理画面または「rookery clock confirm」で時刻を確定してください。"
    },
    "clock-differs": {
      text: ({ differenceMillis, machine }) =>
        `${machine} の時計がデータベースの時計と ${differenceMillis} ずれています。タイムラインから投稿が抜けることがあります。`,
      advice: "両方のマシンで時刻同期 (NTP) を有効にしてください。"
    },
    "writer-open": {
      text: ({ ageMillis, name, pid }) =>
        `PID ${pid}（${name}）のデータベース接続で、書き込みトランザクションが${ageMillis}以上開いたままです。再開可能なストリーム、キーワードルール、編集の検索がその終了を待っています。`,
      advice: endTransaction
    },
    "reader-open": {
      text: ({ ageMillis, name, pid }) =>
        `PID ${pid}（${name}）のデータベース接続で、トランザクションが${ageMillis}開いたままです。VACUUM、新しいパーティション、アップグレードを妨げることがあります。`,
      advice: endTransaction
    },
    "transaction-prepared": {
      text: ({ ageMillis, name }) =>
        `準備済みトランザクション ${name} が${ageMillis}開いたままです。再開可能なストリーム、キーワードルール、編集の検索がその終了を待っています。`,
      advice:
        "そのプログラムで完了させるか、PostgreSQL で「ROLLBACK PREPARED 'NAME'」を実行してください。実行すると、その変更は破棄されます。"
    },
    "partition-blocked": {
      text: ({ name, pid }) =>
        `PID ${pid}（${name}）のデータベース接続が、投稿用の新しいパーティションの作成を妨げています。作成は1日以上遅れています。`,
      advice: endTransaction
    },
    "slot-lags": {
      text: ({ name, walBytes }) =>
        `レプリケーションスロット ${name} が大きく遅れています。PostgreSQL が ${walBytes} の WAL を保持しており、ディスクがいっぱいになるおそれがあります。`,
      advice: "このスロットを使うレプリカまたはプログラムのログを確認してください。"
    },
    "slot-unused": {
      text: ({ ageMillis, name, walBytes }) =>
        `レプリケーションスロット ${name} は${ageMillis}使われていません。PostgreSQL が ${walBytes} の WAL を保持しており、ディスクがいっぱいになるおそれがあります。`,
      advice:
        "スロットを使うレプリカまたはプログラムを起動してください。もう存在しない場合は、PostgreSQL で「SELECT pg_drop_replication_slot('NAME')」を実行してください。"
    },
    "job-fails": {
      text: ({ job, reason }) => `バックグラウンドジョブ ${job} が失敗し続けています: ${reason}`,
      advice: "詳細はサーバーのログにあります。ジョブは自動的に再試行されます。"
    },
    "job-hangs": {
      text: ({ job }) => `バックグラウンドジョブ ${job} が長時間完了していません。`,
      advice: "サーバーのログでジョブ名を検索してください。何もなければサーバーを再起動してください。"
    },
    "cell-unavailable": {
      text: ({ name }) => `セルまたはデータセンター ${name} に接続できません。そのメンバーはサーバーを利用できません。`,
      advice: "起動するか、接続を復旧してください。そのマシンで「rookery doctor」を実行すると詳細がわかります。"
    }
  },
  unknown: {
    text: ({ kind }) => `新しいバージョンの Rookery が問題を報告しています: ${kind}`,
    advice: "アップグレードを完了すると詳細を確認できます。"
  },
  mail: {
    subject: ({ server }) => `${server} で対応が必要です`,
    body: ({ link, list, server, username }) => `${username} さん

${server} で問題が見つかりました。

${list}

この問題が続いても再通知は届きません。現在の状態はこちらで確認できます:

${link}`
  }
}
