/** Texts of the administration area. */
import { readers } from "@rookery/domain/words/ja"
import { apps } from "./admin/apps.ts"
import { batches } from "./admin/batches.ts"
import { files } from "./admin/files.ts"
import { storage } from "./admin/storage.ts"
import { webhooks } from "./admin/webhooks.ts"

export const admin = {
  apps,
  batches,
  files,
  storage,
  webhooks,
  overview: "概要",
  overviewHint: "対応待ちの項目と最近の動き",
  toOverview: "対応待ちを見る",
  find: "ページを検索",
  notFound: "該当するページはありません",
  groups: {
    moderation: "モデレーション",
    members: "メンバー",
    community: "コミュニティ",
    server: "設定と状態"
  },
  cluster: { title: "クラスター", hint: "セル、プロセス、シャード、アクターの現在の状況" },
  held: { title: "保留中の投稿", hint: "承認すると公開される投稿" },
  hints: {
    reports: "メンバーやキーワードルールからの通報",
    appeals: "措置の解除を求めているメンバー",
    people: "すべてのアカウントと、その通報・措置",
    log: "だれが何をなぜ行ったか",
    status: "リクエスト、配信、メモリの現在の状況"
  },
  waiting: (count: string) => `${count}件が対応待ち`,
  nothingWaits: "対応待ちなし",
  review: "確認する",
  seeAll: "すべて見る",
  lastMonth: "過去30日間",
  noRules: "ルールはまだありません",
  problems: {
    confirmClock: "時計は正しい",
    title: "問題",
    none: "見つかりません",
    since: (when: string): string => `${when} から`
  },
  lastBackup: { title: "最新の完全なバックアップ", none: "まだありません" },
  jobs: {
    title: "失敗中のジョブ",
    hint: "応答したプロセスのバックグラウンドジョブです。自動的に再試行されます。詳細はサーバーのログにあります。",
    name: "ジョブ",
    problem: "問題",
    overdue: "想定より大幅に時間がかかっています",
    succeeded: "最後の成功"
  },
  columns: {
    status: "状態",
    when: "日時",
    reason: "理由"
  },
  panels: {
    identity: "名前と連絡先",
    identityHint: "訪問者やアプリに表示されるサーバーの情報です。",
    reading: "閲覧",
    readingHint: "だれがどのタイムラインで投稿を見られるかを決めます。",
    joining: "新しいメンバー",
    atOnce: "変更はすぐに反映されます。",
    invitations: "招待とメール",
    staff: "スタッフ",
    ssoHint: "OpenID Connectを使い、学校や会社のアカウントでログインできます。"
  },
  editor: {
    preview: "プレビュー",
    empty: "入力した内容が、メンバーに見える形でここに表示されます。",
    bold: "太字",
    italic: "斜体",
    link: "リンク",
    list: "リスト",
    useMarkdown: "Markdownで書式を設定"
  },
  announcements: {
    shown: "表示中",
    planned: "予約済み",
    ended: "終了"
  },
  emoji: {
    pictures: "画像",
    hint: "まとめて追加できます。ファイル名がショートコードになります。",
    shortcodeOf: (file: string) => `${file}のショートコード`,
    leaveOut: (file: string) => `${file}を除外`,
    taken: "このショートコードは使われています。",
    invalid: "英数字とアンダースコアで2〜64文字にしてください。",
    tooMany: (max: string) => `一度に追加できるのは${max}個までです。残りは除外しました。`,
    noCategory: "カテゴリーなし"
  },
  colour: {
    code: "カラーコード",
    light: "ライト",
    dark: "ダーク",
    names: {
      violet: "紫",
      blue: "青",
      teal: "青緑",
      green: "緑",
      amber: "琥珀",
      pink: "ピンク",
      slate: "グレー"
    }
  },
  invitation: {
    qrCode: "QRコード",
    scan: "スマートフォンのカメラで読み取ると参加できます。",
    download: "印刷用にダウンロード"
  },
  checklist: {
    readers,
    title: "サーバーを準備しましょう",
    dismiss: "チェックリストを隠す",
    isDone: "完了",
    show: "ホームにチェックリストを表示",
    showHint: "すべて完了するまで、オーナーにだけ表示されます。",
    progress: (done: number, count: number): string => `${count}件中${done}件完了`,
    steps: {
      logo: "ロゴを追加",
      rules: "ルールを書く",
      post: "最初の投稿をする",
      invite: "メンバーを招待",
      mail: "メールを設定",
      address: "公開アドレスを設定",
      backup: "バックアップを作成"
    },
    guides: {
      address:
        "現在、リンクと招待のアドレスはこのマシンかネットワーク内でしか使えません。ドメインをサーバーに向け、HTTPS のプロキシを前に置き、次の環境変数を設定してサーバーを再起動してください。",
      backup:
        "サーバーで次のコマンドを実行してください。稼働したまま、すべてのアカウント・投稿・画像を1つのファイルに書き出します。ファイルは別のマシンに保管し、定期的に繰り返してください。毎晩バックアップするには、BACKUP_TO にフォルダーか S3 バケットを設定します。"
    },
    manual: "詳しくはマニュアルをご覧ください："
  },
  suggested: {
    title: "新しいメンバー",
    hint: "最初にフォローをすすめるアカウント",
    heading: "おすすめのアカウント",
    about:
      "フォローのおすすめで、これらのアカウントがこの順に最初に表示されます。自動でフォローされることはありません。",
    none: "アカウントはまだありません",
    addMe: "自分のアカウントを追加",
    hidden: "表示されません：この人はおすすめへの表示を望んでいません。",
    gone: "このアカウントは利用できません",
    full: "リストがいっぱいです。追加するには、どれかを外してください。"
  }
}
