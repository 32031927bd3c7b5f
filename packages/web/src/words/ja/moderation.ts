/** Texts for moderators. */
import type { Words } from "../en.ts"
import { counted } from "../Grammar.ts"

export const moderation: Words["moderation"] = {
  title: "モデレーション",
  notAllowed: "このページはモデレーター専用です",
  show: { open: "通報", resolved: "解決済み", people: "ユーザー", log: "操作履歴" },
  noOpen: "未解決の通報はありません",
  noOpenHint: "だれかが通報されると、ここに表示されます。",
  noResolved: "解決済みの通報はまだありません",
  reportAbout: (name) => `${name}への通報`,
  deletedAccount: "削除されたアカウント",
  reportedBy: (name) => `通報者: ${name}`,
  categories: { spam: "スパム", legal: "法律違反", other: "その他", violation: "ルール違反" },
  posts: counted("ja", { other: "投稿#件" }),
  reportedPosts: "通報された投稿",
  noPosts: "通報に投稿が含まれていないか、投稿は削除されています。",
  open: "未解決",
  resolved: "解決済み",
  resolve: "解決済みにする",
  reopen: "未解決に戻す",
  suspend: "凍結",
  suspendHint: "アカウントはログインできなくなり、すべての内容が非表示になります。いつでも解除できます。",
  unsuspend: "凍結を解除",
  unsuspendHint: "アカウントのすべての内容が再び表示されます。",
  suspended: "凍結中",
  deletePost: "投稿を削除",
  deletePostHint: "投稿とそのリポストを削除します。元に戻せません。",
  reason: "理由（操作履歴に残ります）",
  openReports: counted("ja", { other: "未解決の通報#件" }),
  about: "アカウント",
  email: "メールアドレス",
  joined: "登録日",
  suspendedSince: "凍結日",
  find: "ユーザー名でアカウントを検索",
  onlySuspended: "凍結中のみ",
  noPeople: "見つかりませんでした",
  person: "アカウントを見る",
  noLog: "操作履歴はまだありません",
  terminal: "ターミナルの運営者",
  // The account follows each text.
  log: {
    suspend: (who) => `${who}がアカウントを凍結:`,
    unsuspend: (who) => `${who}がアカウントの凍結を解除:`,
    delete_post: (who) => `${who}が投稿を削除:`,
    resolve: (who) => `${who}が通報を解決済みに変更:`,
    reopen: (who) => `${who}が通報を未解決に変更:`
  }
}
