/** Texts of the page for the cluster. They load with it (cluster/Texts.ts). */
import type { cluster as english } from "../../en/admin/cluster.ts"
import { counted, type WordsOf } from "../../Grammar.ts"

export const cluster: WordsOf<typeof english> = {
  allWell: "すべて正常です。対応は必要ありません。",
  tour: "このデモは1つのプロセスで動いています。3つのセルが動く様子を見るには、ターミナルで次を実行してください：",
  moreAdvice: (count) => `その他の対応：${count}件`,
  stale: (time) => `サーバーが応答しません。これは ${time} 時点の状態です。`,
  updated: (time) => `${time} に更新`,
  advice: {
    restore_server: (name) => `${name} を復旧してください。応答がありません。`,
    start_runner: "ランナーを起動してください。動いているものがありません。",
    check_process: (address) =>
      `${address} を確認してください。停止しているか、通信できません。続く場合は再起動してください。`,
    restore_link: (cell) => `${cell} へのリンクを復旧してください。変更は復旧まで待機します。`,
    replace_process: (address) => `${address} の代わりを起動してください。予期せず終了しました。`,
    use_more_cores: "コアを増やしてください。Rookery を --fronts 2 で起動します。",
    add_runner: "ランナーを追加してください。数秒でシャードが移ります。",
    add_front: "フロントを追加してください。負荷が高すぎます。",
    raise_entities:
      "RESIDENT_ENTITIES_MAX を増やすか、ランナーを追加してください。アクターがメッセージを拒否しています。",
    raise_timelines:
      "RESIDENT_TIMELINES_MAX を増やすか、ランナーを追加してください。タイムラインがメモリに収まりません。",
    raise_graph: "GRAPH_MEGABYTES_MAX を増やしてください。フォロー関係がメモリに収まりません。",
    raise_pool:
      "Postgres の CPU に余裕があれば DATABASE_POOL_MAX を増やしてください。なければマシンを大きくするか、セルを追加してください。",
    add_shards: "シャードを増やしてください。ランナーごとに4つ以上が目安です。",
    upgrade_process: (address) =>
      `${address} を確認してください。報告がありません。停止しているか、NATS に接続していない可能性があります。`,
    check_cell: (cell) => `${cell} のフロントを確認してください。セルが応答しません。`,
    upgrade_cell: (cell) => `${cell} を確認してください。フロントがありません。`
  },
  states: {
    healthy: "正常",
    starting: "起動中",
    draining: "ドレイン中",
    attention: "要確認",
    not_reporting: "報告なし",
    silent: "応答なし",
    gone: "終了"
  },
  cells: "セル",
  cellsHint: "選ぶとリンクと内部を表示します",
  cell: (name) => `セル ${name}`,
  link: {
    between: (one, other) => `${one} と ${other} のリンク：`,
    detour: (from, other) => `${from} からは到達不可、${other} からは到達可能`,
    restore: (detour) => `${detour}です。リンクを復旧してください。変更は復旧まで待機します。`,
    lag: "遅延",
    backlog: "未処理",
    cut: "切断"
  },
  parts: "プロセスとサーバー",
  process: "プロセス",
  singleHint: "1つのプロセスがフロントとランナーを兼ね、リクエストの処理とすべてのアクターの実行を担います。",
  fronts: "フロント",
  runners: "ランナー",
  runner: "ランナー",
  shards: "シャード",
  servers: "サーバー",
  splitFrom: (cell, other) => `${cell} は ${other} から分割されました`,
  sweep: (cell, other) => `分割後、${cell} が ${other} のデータを削除しています`,
  frontCount: counted("ja", { other: "フロント #" }),
  runnerCount: counted("ja", { other: "ランナー #" }),
  shardCount: counted("ja", { other: "シャード #" }),
  followers: counted("ja", { other: "フォロワー #人" }),
  load: "負荷",
  requests: (rate) => `${rate} リクエスト/秒`,
  commands: (rate) => `${rate} コマンド/秒`,
  messages: (rate) => `${rate} メッセージ/秒`,
  activeQueries: (count) => `実行中のクエリ：${count}`,
  connections: "接続",
  mapHint: "各マスはシャードで、そのランナーと同じ印が付いています。",
  shard: (number) => `シャード ${number}`,
  noRunner: "ランナーなし",
  moved: (count) => `移動直後：${count}`,
  withoutRunner: (count) => `ランナーなし：${count}`,
  actors: "アクター",
  actorsHint: "メモリ上の数とその動き",
  actorJobs: {
    author: "投稿中のアカウントごとに1つ。投稿を順番にコミットして配信します。",
    postOwner: "変更中の投稿ごとに1つ。いいね、投票、編集、削除の順序を決めます。",
    userTimeline: "最近の読者ごとに1つ。ホームタイムラインと、フォロー・非表示の相手を保持します。",
    session: "オンラインの人ごとに1つ。ライブイベントをその人のフロントに送ります。"
  },
  timelines: "メモリ上のタイムライン",
  partOf: (part, whole) => `${part} / ${whole}`,
  deliveries: "毎秒の配信",
  postgresReads: "Postgres が必要な読み取り",
  slow: {
    title: "遅いルート",
    hint: "直近1時間の遅いリクエスト。詳細はログにあります",
    none: "遅いリクエストはありません。",
    route: "ルート",
    requests: "遅いリクエスト",
    slowest: "最長",
    mostly: "主な待ち先",
    places: { front: "フロント", postgres: "Postgres", runners: "ランナー", cells: "ほかのセル", other: "その他" }
  },
  pulled: {
    title: "プル方式の投稿者",
    hint: "投稿はタイムラインを読むときに合成されます",
    none: "いません。すべての投稿がフォロワーにプッシュされます。",
    unknown: "Postgres が応答しないため不明です。",
    more: (count) => `ほか ${count} 人`
  },
  way: {
    title: "投稿の経路",
    hint: "現在のフォロワーとシャードに基づきます。過去の記録ではありません",
    field: "公開投稿のリンクまたは ID",
    show: "表示",
    newest: "最新の投稿",
    notFound: "該当する公開投稿はありません。",
    unreachable: "この投稿のセルが応答しません。",
    postBy: (name) => `${name} の投稿`,
    author: "Author アクターが保存します",
    group: (name) => `グループ ${name} がメンバーに届けます`,
    delivery: "フォロワーに届きます",
    singleProcess: "単一のプロセス",
    owns: "投稿の保存元",
    has: "投稿あり",
    lacks: "投稿なし",
    modes: {
      push: "プッシュ",
      pull: "プル",
      both: "プッシュとプル"
    },
    reasons: {
      few_followers: (limit) => `プルはフォロワー ${limit} 人からです。`,
      many_followers: (limit) => `しきい値のフォロワー ${limit} 人に達しています。`,
      had_many_followers: (limit) => `以前はフォロワーが多く、${limit} 人を下回るとプッシュに戻ります。`,
      set_by_operator: "運用者が設定しました。",
      changing: "プッシュとプルの切り替え中です。"
    }
  }
}
