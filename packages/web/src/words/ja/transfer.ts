/** Texts about importing one's data. */
import { counted } from "../Grammar.ts"

const number = counted("ja", { other: "#" })

export const transfer = {
  title: "インポート",
  hint:
    "RookeryまたはMastodonから書き出したファイル（フォロー、ブロック、ミュート、リスト、ブックマーク、いいね）を選んでください。Rookeryのハッシュタグ、メモ、フィルターのファイルも使えます。実行する前に内容を確認できます。",
  choose: "ファイルを選ぶ",
  contents: {
    follows: "フォローの一覧です。リポスト、通知、言語の設定も含まれます。",
    mutes: "ミュートした人の一覧です。",
    followers: "フォロワーの一覧です。フォロワーは引き継げませんが、こちらからフォローできます。",
    people: "アカウントの一覧です。",
    lists: "リストとそのメンバーです。",
    posts: "投稿の一覧です。",
    hashtags: "フォロー中のハッシュタグです。",
    notes: "アカウントについての非公開メモです。今あるメモは上書きされません。",
    filters: "フィルターです。"
  },
  question: "どの操作を行いますか？",
  actions: {
    follow: counted("ja", { other: "#件のアカウントをフォロー" }),
    block: counted("ja", { other: "#件のアカウントをブロック" }),
    mute: counted("ja", { other: "#件のアカウントをミュート" }),
    list: counted("ja", { other: "#件のアカウントをリストに追加" }),
    bookmark: counted("ja", { other: "#件の投稿をブックマーク" }),
    like: counted("ja", { other: "#件の投稿にいいね" }),
    hashtag: counted("ja", { other: "#件のハッシュタグをフォロー" }),
    note: counted("ja", { other: "#件のメモを追加" }),
    filter: counted("ja", { other: "#件のフィルターを追加" })
  },
  effects: {
    block: "ブロックすると、お互いのフォローも解除されます。",
    like: "投稿者にいいねの通知が届きます。"
  },
  lists: "リスト",
  encoding: "文字コード（文字化けしている場合は別のものを選んでください）",
  andMore: counted("ja", { other: "ほか#件" }),
  elsewhere: counted("ja", { other: "#件はほかのサーバーのものなのでスキップします。" }),
  unread: counted("ja", { other: "#行は読み取れないためスキップします：" }),
  line: counted("ja", { other: "#行目：" }),
  running: "インポート中です。このページを開いたままにしてください。",
  waiting: "サーバーの制限により、最大5分待機します。このページを開いたままにしてください。",
  stop: "中止",
  done: (done: number, total: number) => `${number(total)}件中${number(done)}件をインポートしました。`,
  missing: counted("ja", { other: "#件はこのサーバーに見つかりませんでした。" }),
  refused: counted("ja", { other: "#件は受け付けられませんでした。" }),
  unfinished: {
    limited: "今日の上限に達しました。明日、同じファイルで続けてください。",
    stopped: "中止しました。同じファイルを選ぶと続きから再開できます。",
    failed: "インポートが中断されました。同じファイルを選ぶと続きから再開できます。"
  },
  openQuote: counted("ja", { other: "#行目の引用符が閉じられていません。修正してから、もう一度選んでください。" }),
  otherJson: {
    posts: "これは投稿のファイルです。投稿はインポートできません。",
    profile: "これはプロフィールのファイルです。インポートできないため、設定 → プロフィールで入力してください。",
    other:
      "このJSONファイルはインポートできません。いいね、ブックマーク、フィルター、ハッシュタグ、メモに対応しています。"
  },
  unusable: {
    encoding:
      "選択した文字コードでは読み取れません。保存したときの文字コードを選んでください。表計算ファイルはCSV（UTF-8）で保存し、ZIPファイルは展開してください。",
    damaged:
      "Unicodeのファイルですが、無効な文字が含まれています。テキストエディターで修正し、UTF-8で保存してください。",
    notText: "読み取れるテキストファイルではありません。CSV（UTF-8）で保存してください。",
    tooLarge: "ファイルが10 MBを超えています。小さく分けてください。",
    json: "このファイルは壊れています。完全で正しいJSONではありません。もう一度ダウンロードしてください。",
    domains: "ドメインの一覧です。このサーバーは他のサーバーと接続しないため、ブロックする対象はありません。",
    nothing: "このサーバーにインポートできる内容がありません。"
  }
}
