/** Texts of the settings. */
import type { AreaTexts } from "../en.ts"

export const preferences: AreaTexts["preferences"] = {
  profile: {
    title: "プロフィール",
    hint: "名前、画像、自己紹介",
    name: "名前",
    note: "自己紹介",
    picture: "アイコン",
    header: "ヘッダー画像",
    choosePicture: "画像を選ぶ",
    cropArea: "切り抜く範囲",
    cropHint: "画像をドラッグするか、矢印キーで動かしてください。",
    zoom: "ズーム",
    removePicture: "画像を削除",
    fields: "追加情報",
    fieldsHint: "ウェブサイトや呼び方など。",
    websites: "執筆しているウェブサイト",
    websitesHint:
      "1行に1つ入力します。そのサイトのページが fediverse:creator タグであなたを指定すると、プレビューにプロフィールへのリンクが表示されます。",
    fieldName: "項目名",
    fieldValue: "内容",
    tags: "注目のハッシュタグ",
    tagsHint: "このハッシュタグを付けたあなたの投稿と一緒に、プロフィールに表示されます。",
    addTag: "ハッシュタグを追加",
    add: "追加",
    removeTag: (name) => `#${name} を削除`,
    see: "プロフィールを見る"
  },
  privacy: {
    title: "プライバシー",
    hint: "見つけられ方と、投稿の公開範囲",
    found: "アカウント",
    locked: "フォローを承認制にする",
    lockedHint: "フォローには承認が必要になります。フォロワー限定の投稿は、フォロワーだけが読めます。",
    discoverable: "おすすめに表示する",
    discoverableHint:
      "おすすめユーザーの一覧に表示され、投稿がトレンドやフォロワー以外の人の「おすすめ」に表示されます。",
    indexable: "投稿を検索できるようにする",
    indexableHint: "このサーバーの全員が、あなたの公開投稿を検索できます。",
    hideFollows: "フォローとフォロワーを隠す",
    hideFollowsHint: "フォロー中の人とフォロワーの一覧は、ほかの人に見えません。",
    presence: "オンライン状態を表示する",
    presenceHint: "対応しているアプリで、フォロワーに表示されます。",
    posting: "新しい投稿",
    visibility: "ふだんの公開範囲",
    sensitive: "画像を隠して投稿する",
    sensitiveHint: "タップすると表示されます。"
  },
  notifications: {
    title: "通知",
    hint: "知らない人からの通知は、許可するまで保留するか、無視できます。",
    short: "だれからの通知を受け取るか",
    from: {
      forNotFollowing: "フォローしていない人",
      forNotFollowers: "フォローされていない人",
      forNewAccounts: "作成から1か月未満のアカウント",
      forPrivateMentions: "心当たりのないメッセージ"
    },
    actions: { accept: "表示", filter: "保留", drop: "無視" }
  },
  appearance: {
    title: "表示",
    hint: "テーマ、言語、文字サイズ",
    theme: "テーマ",
    themes: { system: "システムに合わせる", light: "ライト", dark: "ダーク" },
    size: "文字サイズ",
    sizes: { small: "小", normal: "標準", large: "大", larger: "特大" },
    language: "言語",
    motion: "動きを減らす",
    motionHint: "動く画像は、開くまで静止したままになります。"
  },
  mutes: {
    title: "ミュート中の人",
    hint: "投稿が表示されません",
    empty: "ミュート中の人はいません",
    emptyHint: "プロフィールのメニューからミュートできます。相手には通知されません。"
  },
  blocks: {
    title: "ブロック中の人",
    hint: "お互いの投稿が見えません",
    empty: "ブロック中の人はいません",
    emptyHint: "プロフィールのメニューからブロックできます。"
  },
  filters: {
    title: "フィルター",
    hint: "見たくない言葉",
    empty: "フィルターはまだありません",
    emptyHint: "選んだ言葉を含む投稿を隠します。",
    create: "新しいフィルター",
    edit: "フィルターを編集",
    remove: "フィルターを削除",
    words: "単語やフレーズ",
    wordsHint: "1行に1つずつ入力します。",
    wholeWords: "単語全体が一致するときのみ",
    name: "名前",
    nameHint: "隠した投稿の代わりに表示されます。名前がなければ、登録した言葉が表示されます。",
    where: "適用する場所",
    contexts: {
      home: "ホームとリスト",
      notifications: "通知",
      public: "発見とハッシュタグ",
      thread: "会話",
      account: "プロフィール"
    },
    action: "投稿の扱い",
    actions: { warn: "隠して、タップで表示する", hide: "まったく表示しない", blur: "画像だけを隠す" },
    until: "期間",
    durations: { 0: "削除するまで", 3600: "1時間", 86400: "1日", 604800: "1週間", 2592000: "30日" },
    expired: "終了",
    ends: (when) => `${when}に終了`
  },
  account: {
    title: "アカウント",
    hint: "パスワード、ログイン、データ",
    passwords: {
      title: "パスワード",
      mailTo: (email) => `忘れたときは、${email}に再設定のリンクを送れます。`,
      noMail: "安全な場所に保管してください。このサーバーは、メールで新しいパスワードを送れません。",
      current: "現在のパスワード",
      next: "新しいパスワード",
      nextHint: "8文字以上。無関係な単語をいくつか並べると、覚えやすく、推測されにくくなります。",
      change: "パスワードを変更",
      changed: "パスワードを変更しました。ほかのアプリとブラウザーはログアウトされました。",
      wrong: "現在のパスワードが違います。",
      short: "短すぎます。8文字以上にしてください。",
      long: "長すぎます。128文字以内にしてください。",
      easy: "推測されやすいパスワードです。別のものにしてください。"
    },
    logins: {
      title: "ログイン中の端末",
      thisOne: "このブラウザー",
      since: (when) => `ログイン: ${when}`,
      lastUsed: (day) => `最後の使用: ${day}`,
      showAll: (count) => `${count}件すべて表示`,
      end: "ログアウト",
      endAll: "ほかのすべての端末からログアウト"
    },
    archive: {
      title: "あなたのデータ",
      hint: "プロフィール、投稿、画像、リストを1つのファイルにまとめます。ダウンロードできるのはあなただけです。",
      download: "ダウンロード"
    },
    removal: {
      title: "アカウントを削除",
      open: "アカウントを削除",
      meaning:
        "プロフィールはすぐに見えなくなります。投稿、画像、フォロー、いいね、メッセージは数分で完全に削除されます。通報された内容は、モデレーターがコピーを一定期間保管します。残しておきたいデータは、先にダウンロードしてください。",
      name: (name) => `${name}という名前は、今後だれも使えません。あなた自身も使えません。`,
      confirm: "完全に削除",
      cancel: "アカウントを残す",
      done: "アカウントを削除しました"
    }
  }
}
