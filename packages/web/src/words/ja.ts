/** The texts of the app in Japanese. Names stand without `さん`, since a name can also be a group of people. */
import type { Words } from "./en.ts"
import { counted } from "./Grammar.ts"
import { admin } from "./ja/admin.ts"
import { community } from "./ja/community.ts"
import { audience } from "./ja/community/audience.ts"
import { drafts } from "./ja/community/drafts.ts"
import { emojiPicker } from "./ja/community/emojiPicker.ts"
import { firstSteps } from "./ja/community/firstSteps.ts"
import { formatting } from "./ja/community/formatting.ts"
import { groups } from "./ja/community/groups.ts"
import { personDialogs } from "./ja/community/personDialogs.ts"
import { reasons } from "./ja/community/reasons.ts"
import { refusals } from "./ja/community/refusals.ts"
import { replies } from "./ja/community/replies.ts"
import { searchTips } from "./ja/community/searchTips.ts"
import { server } from "./ja/community/server.ts"
import { conversations } from "./ja/conversations.ts"
import { forYou } from "./ja/forYou.ts"
import { insights } from "./ja/insights.ts"
import { lists } from "./ja/lists.ts"
import { log } from "./ja/log.ts"
import { mail } from "./ja/mail.ts"
import { moderation } from "./ja/moderation.ts"
import { notified } from "./ja/notified.ts"
import { operations } from "./ja/operations.ts"
import { preferences } from "./ja/preferences.ts"
import { push } from "./ja/push.ts"
import { quotes } from "./ja/quotes.ts"
import { relations } from "./ja/relations.ts"
import { reports } from "./ja/reports.ts"
import { sanctions } from "./ja/sanctions.ts"
import { secondFactor } from "./ja/secondFactor.ts"
import { setup } from "./ja/setup.ts"
import { signUp } from "./ja/signUp.ts"
import { threads } from "./ja/threads.ts"
import { transfer } from "./ja/transfer.ts"
import { video } from "./ja/video.ts"
import { viewer } from "./ja/viewer.ts"

const posts = counted("ja", { other: "#件の投稿" })
const people = counted("ja", { other: "#人" })

export const ja: Required<Words> = {
  // Navigation
  home: "ホーム",
  homeTabs: { latest: "最新の投稿", forYou: "おすすめ" },
  explore: "発見",
  search: "検索",
  notifications: "通知",
  unread: counted("ja", { other: "未読#件" }),
  messagesTitle: "メッセージ",
  listsTitle: "リスト",
  bookmarks: "ブックマーク",
  favourites: "いいね",
  profile: "プロフィール",
  settings: "設定",
  about: "このサーバーについて",
  logIn: "ログイン",
  signUp: "アカウントを作成",
  demo: {
    sample: "サンプルデータのデモです。",
    choose: "アカウントを選ぶ",
    member: "メンバーとして試す",
    owner: "オーナーとしてクラスターを見る"
  },
  skipToContent: "本文へ移動",
  back: "戻る",
  mainMenu: "メインメニュー",
  close: "閉じる",
  cancel: "キャンセル",
  save: "保存",
  saved: "保存しました",

  // States
  loading: "読み込み中",
  tooManyRequests: (when: string) => `リクエストが多すぎます。${when}にもう一度お試しください。`,
  notLoaded: "読み込めませんでした。",
  mayBeUpdated: "アプリが更新された可能性があります。",
  reload: "再読み込み",
  tryAgain: "再試行",
  offline: "オフラインです。読み込み済みの内容を表示しています。",
  busy: {
    old: "混雑中です。読み込み済みの内容です。",
    waiting: "サーバーが混雑しています。まもなく自動で読み込みます。"
  },
  partial: "現在、サービスの一部に接続できません。表示されていない内容があるかもしれません。",
  allCaughtUp: "すべて読みました",
  readUntil: (when) => `前回は${when}の投稿まで読みました`,
  whileAway: "離れていた間に",
  awayPosts: (count, from) => `${people(from)}から${posts(count)}`,
  manyPosts: counted("ja", { other: "#件を超える投稿" }),
  showNew: "新しい投稿を表示",
  friendsReplied: counted("ja", { other: "フォロー中の#人が返信しました" }),
  newerPosts: "これより新しい投稿",
  next: "次へ",
  previous: "前へ",
  endOfList: "以上です",
  newPosts: counted("ja", { other: "新しい投稿#件" }),
  notDone: "うまくいきませんでした。もう一度お試しください。",
  pageMissing: "ページが見つかりません",
  pageHiddenHint: "公開されていないか、削除されたか、リンクが途中で切れている可能性があります。",
  pageMissingHint: "投稿が削除されたか、リンクが途中で切れている可能性があります。",
  toStart: "トップページへ",

  // Keyboard
  keys: "キーボードショートカット",
  nextPost: "次の投稿",
  previousPost: "前の投稿",
  openPost: "投稿を開く",

  // Posts
  reply: "返信",
  repost: "リポスト",
  undoRepost: "リポストを取り消す",
  like: "いいね",
  unlike: "いいねを取り消す",
  bookmark: "ブックマーク",
  removeBookmark: "ブックマークを外す",
  more: "その他",
  reposted: (name) => `${name}がリポスト`,
  replyTo: (name) => `${name}に返信`,
  replyToPost: "以前の投稿への返信",
  edited: "編集済み",
  showMore: "もっと見る",
  showLess: "折りたたむ",
  showAnyway: "表示",
  hide: "隠す",
  sensitive: "閲覧注意の画像",
  filteredBy: (title) => `フィルター: ${title}`,
  picture: "画像",
  activity: "アクティビティ",
  visibility: {
    public: "全員",
    unlisted: "全員（公開タイムラインには表示しない）",
    private: "フォロワー",
    direct: "メンションした人のみ",
    comment: "元の投稿を見られる人",
    only_me: "自分のみ"
  },
  replies: "返信",
  likedBy: counted("ja", { other: "いいね#件" }),
  repostedBy: counted("ja", { other: "リポスト#件" }),
  quote: {
    count: counted("ja", { other: "引用#件" }),
    link: "引用元の投稿",
    missing: "引用元の投稿は表示できません。",
    revoked: "引用元の投稿は投稿者によって取り下げられました。",
    muted: "ミュート中のユーザーの投稿の引用"
  },
  noReplies: "返信はまだありません",
  earlierMissing: "前の投稿は削除されたか、表示できません。",
  beginsEarlier: "この会話はもっと前から続いています。最初の投稿を開くと、その前を読めます。",
  repliesMissing: "このページには返信の一部だけが表示されています。返信を開くと、その続きを読めます。",
  repliesWithheld: "ほかの返信は表示できません。",
  replyOrder: { title: "返信の並び順", top: "注目の返信", oldest: "古い順" },
  replyRules: {
    blocked: "スレッドの投稿者との間にブロックがあるため、返信できません。",
    locked: "グループのモデレーターがこのスレッドをロックしました。",
    followers: "このスレッドに返信できるのは、投稿者のフォロワーとメンションされた人だけです。",
    mentioned: "このスレッドに返信できるのは、投稿者がメンションした人だけです。",
    nobody: "投稿者がこのスレッドへの返信をオフにしています。",
    onlyModerators: "このグループでスレッドを始められるのはモデレーターだけです。",
    isLocked: "モデレーターがロックしました",
    isHidden: "スレッドの投稿者が非表示にしました",
    showHidden: "非表示の返信を表示"
  },
  moreReplies: counted("ja", { other: "他#件の返信を表示" }),
  moreRepliesAtLeast: counted("ja", { other: "他#件以上の返信を表示" }),
  replyCount: counted("ja", { other: "#件の返信" }),

  // Polls
  voters: counted("ja", { other: "#人が投票" }),
  votes: counted("ja", { other: "#票" }),
  vote: "投票",
  pollEnded: "最終結果",
  pollEnds: (when) => `${when}に終了`,

  // Profiles
  follow: "フォロー",
  following: "フォロー中",
  unfollow: "フォローを解除",
  requested: "申請済み",
  followsYou: "フォローされています",
  followers: counted("ja", { other: "フォロワー#人" }),
  followingCount: counted("ja", { other: "#人をフォロー中" }),
  joined: (date) => `${date}に登録`,
  posts: "投稿",
  postsAndReplies: "投稿と返信",
  media: "画像",
  pinned: "固定された投稿",
  noPosts: (name) => `${name}はまだ投稿していません`,
  noPostsToShow: "表示できる投稿はありません",
  lockedHint: "フォローは承認制です",

  // Timelines
  homeEmpty: "タイムラインはまだ空です",
  homeEmptyHint: "だれかをフォローすると、その人の投稿がここに表示されます。",
  findPeople: "ユーザーを探す",
  writePost: "投稿を書く",
  openPostPage: "投稿に戻る",
  tagEmpty: "このハッシュタグはまだ使われていません",
  publicEmpty: "投稿はまだありません",
  bookmarksEmpty: "ブックマークはまだありません",
  bookmarksEmptyHint: "ブックマークした投稿は、あとからここで読めます。ほかの人には見えません。",
  favouritesEmpty: "いいねはまだありません",
  popular: "いま人気",
  community: "あなたのコミュニティで人気",
  newest: "新着",
  trending: "トレンド",
  sharedLinks: "共有されているリンク",
  talking: (count) => `${people(count)}が話題にしています`,

  // Start and about
  welcome: (title) => `${title}へようこそ`,
  serverPosts: posts,
  serverPeople: people,
  useAnyApp: "Mastodon対応アプリからも利用できます。",
  compatible: (version) => `Mastodon ${version} のAPIと互換`,
  translated: "日本語訳は機械翻訳によるものです。",
  rules: "ルール",
  contact: "お問い合わせ",

  // Search
  searchFor: "ユーザー、投稿、ハッシュタグを検索",
  logInToSearch: "ログインすると投稿も検索できます",
  searchThese: "この中から検索",
  nothingFound: (text) => `「${text}」は見つかりませんでした`,
  people: "ユーザー",
  hashtags: "ハッシュタグ",

  group: {
    title: "グループ",
    open: "グループを見る",
    membersOnly: "グループのメンバーのみ",
    why: (name) => `グループ${name}の投稿です。`
  },

  viewer,

  write: {
    open: "投稿する",
    title: "新しい投稿",
    replyTitle: (name) => `${name}に返信`,
    editTitle: "投稿を編集",
    close: "閉じる",
    closeHint: "下書きは保存されています",
    placeholder: "いまどうしていますか？",
    replyPlaceholder: "返信を書く",
    text: "投稿の本文",
    post: "投稿",
    schedule: "予約",
    save: "保存",
    sending: "送信中",
    left: counted("ja", { other: "残り#文字" }),
    tooLong: counted("ja", { other: "#文字超過" }),
    suggestions: counted("ja", { other: "候補#件" }),
    draftRestored: "下書きを復元しました。",
    discard: "最初から書く",
    discarded: "下書きを削除しました",
    undo: "元に戻す",
    posted: "投稿しました",
    taken: "投稿を取り消しました。本文は残っています。",
    saved: "保存しました",
    scheduledFor: (when) => `${when}に投稿されます`,
    show: "表示",
    logInFirst: "投稿するにはログインしてください",

    // What went wrong
    diskFull: "サーバーのディスクがいっぱいです。本文は保存されています。後でもう一度お試しください。",
    notSent: "サーバーが応答しませんでした。本文は保存されています。もう一度お試しください。",
    offline: "オフラインです。本文は保存されています。接続が戻ったら投稿してください。",
    tooMany: "短時間に多く投稿しています。本文は保存されています。数分後にもう一度お試しください。",
    busyUntil: (when: string) => `サーバーが混雑しています。本文は保存されています。${when}にもう一度お試しください。`,
    tooManyUntil: (when: string) =>
      `短時間に多く投稿しています。本文は保存されています。${when}にもう一度お試しください。`,
    loggedOut: "ログインの有効期限が切れました。本文は保存されています。ログインしてから続けてください。",
    refused: (reason) => `サーバーが受け付けませんでした: ${reason}`,
    noRoom: "ブラウザーの空き容量が足りず、下書きを保存できません。このページを閉じないでください。",
    targetGone: "この下書きの元の投稿はもうありません。新しい投稿として送信できます。公開範囲を確認してください。",
    audienceWaits:
      "この公開範囲はサーバーの更新が完了すると利用できます。今すぐ投稿するには、別の公開範囲を選んでください。",
    parentMissing: "返信先の投稿は削除されました。",

    // Pictures
    addPictures: "画像を追加",
    dropPictures: "ここに画像をドロップ",
    describe: "説明を追加",
    described: "説明あり",
    pictureNumber: (number) => `（画像${number}）`,
    pictureSettings: (number) => `画像${number}の説明`,
    description: "何が写っていますか？",
    descriptionHint: "画像が見えない人と、検索のために使われます。",
    focus: "画像が切り取られても見せたい場所をタップしてください。矢印キーでも動かせます。",
    done: "完了",
    removePicture: (number) => `画像${number}を削除`,
    moveEarlier: (number) => `画像${number}を前へ移動`,
    moveLater: (number) => `画像${number}を後ろへ移動`,
    sensitivePictures: "タップするまで画像を隠す",
    uploading: (name) => `${name}をアップロード中`,
    uploadFailed: (name) => `${name}をアップロードできませんでした。`,
    tooLarge: (name, limit) => `${name}は${limit}を超えています。`,
    picturesMax: (count) => `1つの投稿に付けられる画像は${count}枚までです。`,
    pictureGone: "下書きの画像の一部がサーバーに残っていません。もう一度追加してください。",

    // Polls
    addPoll: "アンケートを追加",
    removePoll: "アンケートを削除",
    option: (number) => `選択肢${number}`,
    pollQuestion: "質問を投稿の本文に書いてください。",
    addOption: "選択肢を追加",
    removeOption: (number) => `選択肢${number}を削除`,
    runs: "期間",
    severalChoices: "複数選択",
    hiddenTotals: "終了まで結果を隠す",
    votesRestart: "アンケートを変更すると、これまでの票はすべて消えます。",

    // Options
    addWarning: "閲覧注意の文を追加",
    removeWarning: "閲覧注意の文を削除",
    warning: "閲覧注意の文",
    visibility: "公開範囲",
    language: "言語",
    addTime: "日時を指定して投稿",
    removeTime: "日時の指定をやめる",
    time: "日時",
    tooSoon: "5分以上先の日時を選んでください。",

    // Drafts and scheduled posts
    drafts: "下書き",
    continue: "続きを書く",
    scheduled: "予約投稿",
    cancel: "キャンセル",

    // The menu of a post
    edit: "編集",
    delete: "削除",
    deleteQuestion: "この投稿を削除しますか？だれからも見えなくなります。",
    rewrite: "削除して書き直す",
    rewriteQuestion: "この投稿を削除して書き直しますか？いいね、リポスト、返信は失われます。",
    keep: "残す",
    deleted: "削除しました",
    pin: "プロフィールに固定",
    unpin: "固定を解除",
    pinned: "プロフィールに固定しました",
    unpinned: "固定を解除しました",
    mute: "この会話をミュート",
    unmute: "この会話のミュートを解除",
    muted: "この会話の通知は届きません",
    unmuted: "この会話の通知が再び届きます",
    share: "共有",
    copyLink: "リンクをコピー",
    copied: "リンクをコピーしました",
    why: "表示されている理由",

    // Earlier versions
    edits: "編集履歴",
    fileRemoved: "この版には、後で削除されたファイルがありました。",
    editsHint: "追加された言葉には下線、削除された言葉には取り消し線が付きます。",
    empty: "本文なし"
  },

  // Account
  signingIn: "ログインしています",
  notSignedIn: "ログインしていません",
  notSignedInHint: "ログインの有効期限が切れた可能性があります。",
  logInFirst: "このページを見るにはログインしてください",
  loggedOut: (name: string) => `@${name} はログアウトされました。もう一度ログインしてください。`,
  logOut: "ログアウト",

  // Larger areas have their own files.
  refusals,
  relations,
  setup,
  threads,
  areas: {
    admin,
    community,
    conversations,
    emojiPicker,
    firstSteps,
    formatting,
    forYou,
    groups,
    insights,
    lists,
    log,
    mail,
    moderation,
    notified,
    operations,
    personDialogs,
    preferences,
    push,
    quotes,
    audience,
    drafts,
    reasons,
    replies,
    reports,
    sanctions,
    searchTips,
    secondFactor,
    server,
    signUp,
    transfer,
    video
  }
}
